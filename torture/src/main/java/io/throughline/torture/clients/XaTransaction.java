package io.throughline.torture.clients;

import com.hazelcast.transaction.HazelcastXAResource;
import com.hazelcast.transaction.TransactionContext;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.Function;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** Does what a transaction manager does with a single resource. */
record XaTransaction(HazelcastXAResource resource, int timeoutSeconds) {

    /** @throws IllegalStateException with the {@link XAException} as its cause, if there is one */
    <T> T run(Function<TransactionContext, T> work, boolean onePhase) {
        Xid id = new Id(UUID.randomUUID());
        try {
            resource.setTransactionTimeout(timeoutSeconds);
            resource.start(id, XAResource.TMNOFLAGS);
            return commitOrRollBack(id, work, onePhase);
        } catch (XAException e) {
            throw new IllegalStateException("XA error " + e.errorCode, e);
        }
    }

    /** A branch whose commit has failed stays in the members until it is rolled back. */
    private <T> T commitOrRollBack(Xid id, Function<TransactionContext, T> work, boolean onePhase) throws XAException {
        try {
            T result = work.apply(resource.getTransactionContext());
            resource.end(id, XAResource.TMSUCCESS);
            if (!onePhase) {
                resource.prepare(id);
            }
            resource.commit(id, onePhase);
            return result;
        } catch (XAException | RuntimeException failure) {
            try {
                resource.end(id, XAResource.TMFAIL);
                resource.rollback(id);
            } catch (XAException | RuntimeException another) {
                failure.addSuppressed(another);
            }
            throw failure;
        }
    }

    /** Whether a transaction manager would conclude from this failure that nothing was stored. */
    static boolean isRollback(RuntimeException failure) {
        return failure.getCause() instanceof XAException xa
                && (xa.errorCode == XAException.XA_HEURRB
                        || (xa.errorCode >= XAException.XA_RBBASE && xa.errorCode <= XAException.XA_RBEND));
    }

    private record Id(UUID global) implements Xid {

        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return global.toString().getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }
}
