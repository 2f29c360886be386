package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.TransactionalMapIsEmptyCodec;
import com.hazelcast.client.impl.proxy.txn.ClientTransactionUtil;
import com.hazelcast.client.impl.spi.ClientTransactionContext;
import com.hazelcast.transaction.HazelcastXAResource;
import io.throughline.mapstore.internal.XaErrors;
import java.util.UUID;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.slf4j.LoggerFactory;

/**
 * A client's XA resource, which tells the member of each branch that the transaction manager will understand its errors. Without that
 * message, the member refuses the branch's writes to stored maps. Thread-safe.
 */
public final class ClientXaResource extends XaErrors {

    /** The message has the form of a transactional map's {@code isEmpty}, without a map. */
    public static final int MESSAGE_TYPE = 0x740400;

    public ClientXaResource(HazelcastXAResource hazelcasts) {
        super(hazelcasts);
    }

    public static ClientMessage messageFor(UUID transaction) {
        return TransactionalMapIsEmptyCodec.encodeRequest("", transaction, 0).setMessageType(MESSAGE_TYPE);
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        super.start(xid, flags);
        if (getTransactionContext() instanceof ClientTransactionContext part) {
            try {
                var _ = ClientTransactionUtil.invoke(
                        messageFor(part.getTxnId()), part.getTxnId(), part.getClient(), part.getConnection());
            } catch (RuntimeException failure) {
                // A member that does not know the message does not need it. Any other failure shows at the first write.
                LoggerFactory.getLogger(ClientXaResource.class)
                        .debug("The member has not noted an XA branch.", failure);
            }
        }
    }
}
