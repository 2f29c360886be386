package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.properties.ClientProperty;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.cp.CPSubsystemConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.hazelcast.access.HazelcastRuntime;
import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.mapstore.shard.RestoreMarks;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** One client's or member's access to the map, with its identity, its threads and its rule for retries. Thread-safe. */
final class Caller {

    /** Refusals with other codes can pass by themselves. */
    private static final Pattern LASTING = Pattern.compile("ACCESS_DENIED|MAP_UNDECLARED|ROW_DAMAGED|KEY_.*|VALUE_.*");

    private static final int MAX_THREADS = 256;
    private static final long MAX_PAUSE_MILLIS = 250;

    private final HazelcastInstance hazelcast;
    private final Duration patience;
    private final String id = HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits());
    private final AtomicLong numbers = new AtomicLong();

    /** {@code replace} has no asynchronous form. Idle threads end, so the pool needs no shutdown. When it is full, callers do the work. */
    private final Executor workers = new ThreadPoolExecutor(
            0,
            MAX_THREADS,
            2,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Daemons.named("throughline-locks"),
            new ThreadPoolExecutor.CallerRunsPolicy());

    /** Runs the steps of {@link Wait}s. Unlike the workers, it never hands one back to the waiting thread. */
    private final Executor steps = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 2, TimeUnit.SECONDS, new SynchronousQueue<>(), Daemons.named("throughline-locks"));

    private final Semaphore roomForSteps = new Semaphore(MAX_THREADS, true);

    private volatile boolean closed;

    Caller(HazelcastInstance hazelcast, Duration patience) {
        this.hazelcast = hazelcast;
        this.patience = patience;
    }

    String id() {
        return id;
    }

    /** Returns a positive number that this caller has not used before. */
    long nextNumber() {
        return numbers.incrementAndGet();
    }

    Executor workers() {
        return workers;
    }

    /** Returns false if too many steps are under way until the deadline. Otherwise {@link #runStep} must follow. */
    boolean reserveStep(Deadline deadline) throws InterruptedException {
        return roomForSteps.tryAcquire(deadline.nanosLeft(), TimeUnit.NANOSECONDS);
    }

    <T> CompletableFuture<T> runStep(Supplier<T> step) {
        return CompletableFuture.supplyAsync(step, steps).whenComplete((result, failure) -> roomForSteps.release());
    }

    /** Tells whether Hazelcast sends a write again after a lost answer, so that even its {@code false} proves nothing. */
    boolean resendsWrites() {
        return client().filter(
                        client -> client.getClientConfig().getNetworkConfig().isRedoOperation())
                .isPresent();
    }

    /** Returns how long a client can wait for a frozen member, and zero for a member. */
    Duration heartbeatTimeout() {
        return Duration.ofMillis(client().map(
                        client -> client.getProperties().getPositiveMillisOrDefault(ClientProperty.HEARTBEAT_TIMEOUT))
                .orElse(0L));
    }

    private Optional<HazelcastClientInstanceImpl> client() {
        HazelcastInstance instance = hazelcast instanceof HazelcastClientProxy proxy ? proxy.client : hazelcast;
        return instance instanceof HazelcastClientInstanceImpl client ? Optional.of(client) : Optional.empty();
    }

    CPSubsystemConfig settings() {
        return LockSettings.of(oldestMember());
    }

    private Member oldestMember() {
        Set<Member> members = hazelcast.getCluster().getMembers();
        LockSettings.require(members);
        return members.stream()
                .filter(member -> !member.isLiteMember())
                .findFirst()
                .orElseThrow(() -> new HazelcastException("No member that holds data is connected."));
    }

    /** The members are checked each time, because a client can reconnect to a grid with other settings. */
    IMap<String, String> map() {
        var unused = oldestMember();
        return hazelcast.getMap(LocksMap.NAME);
    }

    /** As {@link #retry}, for a call that always has a result. */
    <T> T ask(String key, Function<IMap<String, String>, T> call) {
        return ask(key, call, () -> false);
    }

    <T> T ask(String key, Function<IMap<String, String>, T> call, BooleanSupplier isAbandoned) {
        refusePartitionThread();
        return retry(key, map -> Optional.of(call.apply(map)), isAbandoned);
    }

    /** Repeats a step until it has a result, fails for a lasting reason, has used up the patience, or nobody waits for it. */
    <T> T retry(String key, Function<IMap<String, String>, Optional<T>> step, BooleanSupplier isAbandoned) {
        Deadline deadline = Deadline.after(patience);
        RuntimeException last = null;
        long pause = 1;
        do {
            if (!isOpen()) {
                throw new HazelcastInstanceNotActiveException();
            }
            // Hazelcast gives up the calls of an interrupted thread, but its own locks and counters do not.
            boolean interrupted = Thread.interrupted();
            try {
                Optional<T> result = step.apply(map());
                if (result.isPresent()) {
                    // Hazelcast may have carried the call over to a member that has joined meanwhile.
                    LockSettings.require(hazelcast.getCluster().getMembers());
                    return result.get();
                }
            } catch (RuntimeException failure) {
                if (isLasting(failure)) {
                    throw failure;
                }
                if (last == null) {
                    // A frozen member can use up the patience in one call, although the next would succeed.
                    deadline = Deadline.after(patience);
                }
                last = failure;
                pause = Math.min(2 * pause, MAX_PAUSE_MILLIS);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pause));
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        } while (!deadline.hasPassed() && !isAbandoned.getAsBoolean());
        throw new HazelcastException(
                "[REFUSED SHARD_UNAVAILABLE] The grid has not served '" + key + "' for " + patience.toSeconds()
                        + " s. Check its status, and try again.",
                last);
    }

    private static boolean isLasting(RuntimeException failure) {
        return isRefusedSinceRestore(failure)
                || CodedMessage.of(failure)
                        .filter(coded -> LASTING.matcher(coded.code()).matches())
                        .isPresent();
    }

    static boolean isRefusedSinceRestore(RuntimeException failure) {
        return CodedMessage.of(failure)
                .filter(coded -> coded.refused() && coded.story().contains("SQLState " + RestoreMarks.COUNTERS_REFUSED))
                .isPresent();
    }

    /** The thread could wait for itself. Hazelcast refuses its own blocking calls there with the same exception. */
    static void refusePartitionThread() {
        if (HazelcastRuntime.isRunningOnPartitionThread()) {
            throw new IllegalThreadStateException(
                    "A partition thread cannot wait for a lock or a counter. Call it outside the entry processor or interceptor.");
        }
    }

    boolean isOpen() {
        return !closed && hazelcast.getLifecycleService().isRunning();
    }

    void close() {
        closed = true;
    }
}
