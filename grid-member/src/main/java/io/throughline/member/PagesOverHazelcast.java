package io.throughline.member;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.member.pages.MemberPages;
import io.throughline.member.pages.OfferedPages;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.Serializable;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a member's pages through a Hazelcast client. Whoever can do that can read the maps too, so it reveals nothing new.
 *
 * <p>This class belongs to the package {@code pages} but cannot move there. Clients and members of other releases exchange its nested
 * class {@code Ask} by name.
 *
 * @param address whichever member has it at the time is asked, so a member that has been restarted is reached too
 */
public record PagesOverHazelcast(HazelcastInstance client, Address address) implements MemberPages {

    /** Not the console's executor: the page of the whole grid waits for tasks on that one. */
    private static final String EXECUTOR = "throughline-pages";

    private static final int ANSWER_SECONDS = 5;

    @Override
    public String read(String path) throws IOException {
        try {
            return client.getExecutorService(EXECUTOR)
                    .submitToMember(new Ask(path), member())
                    .get(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + ANSWER_SECONDS + " s", e);
        } catch (ExecutionException | RuntimeException e) {
            Throwable cause = e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e;
            if (cause instanceof HazelcastSerializationException) {
                throw new NotOffered(cause); // It does not have the class Ask.
            }
            throw new IOException(cause.getMessage(), cause);
        }
    }

    private Member member() throws IOException {
        Member member = client.getCluster().getMembers().stream()
                .filter(candidate -> candidate.getAddress().equals(address))
                .findFirst()
                .orElseThrow(() -> new IOException("it has left the cluster"));
        if (MemberPages.healthOf(member).isEmpty()) {
            throw new NotOffered(null);
        }
        return member;
    }

    @Override
    public String toString() {
        return new HostAndPort(address.getHost(), address.getPort()).toString();
    }

    /** Runs on the member. Other releases send and receive it, so its name and its field must stay as they are. */
    private static final class Ask implements Callable<String>, HazelcastInstanceAware, Serializable {

        private static final long serialVersionUID = 1L;

        private final String path;
        private transient @Nullable HazelcastInstance member;

        Ask(String path) {
            this.path = path;
        }

        @Override
        public void setHazelcastInstance(HazelcastInstance instance) {
            member = instance;
        }

        @Override
        public String call() {
            return OfferedPages.read(Objects.requireNonNull(member), path);
        }
    }
}
