package io.throughline.mapstore.hazelcast.locks;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.IAtomicLong;
import com.hazelcast.cp.IAtomicReference;
import com.hazelcast.cp.lock.FencedLock;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.hazelcast.access.Serialization;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.function.Function;

/** The locks, counters and references of one client or member. It starts no thread before its first use. Thread-safe. */
public final class StoredSubsystem implements AutoCloseable {

    /** Outlasts the replacement of a member and a shard's failover. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final HazelcastInstance hazelcast;
    private final Caller caller;
    private final Holds holds;

    // Applications take a lock for each order or user, so objects that nobody refers to are dropped.
    private final Cache<String, Register> registers =
            Caffeine.newBuilder().weakValues().executor(Runnable::run).build();
    private final Cache<ObjectName, StoredLock> locks =
            Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

    /** The instance need not have started yet. */
    public StoredSubsystem(HazelcastInstance hazelcast) {
        this(hazelcast, PATIENCE);
    }

    StoredSubsystem(HazelcastInstance hazelcast, Duration patience) {
        this.hazelcast = hazelcast;
        this.caller = new Caller(hazelcast, patience);
        this.holds = new Holds(caller);
    }

    public IAtomicLong getAtomicLong(String name) {
        ObjectName parsed = ObjectName.parse(name);
        return new StoredCounter(parsed, register(parsed.key("counter"), "0", Long::parseLong));
    }

    public <E> IAtomicReference<E> getAtomicReference(String name) {
        ObjectName parsed = ObjectName.parse(name);
        Register register = register(parsed.key("reference"), StoredReference.NULL, state -> state);
        return new StoredReference<>(parsed, register, Serialization.of(hazelcast));
    }

    public FencedLock getLock(String name) {
        ObjectName parsed = ObjectName.parse(name);
        Register register = register(parsed.key("lock"), "0", LockState::parse);
        return locks.get(parsed, absent -> new StoredLock(parsed, register, caller, holds));
    }

    private Register register(String key, String initialState, Function<String, ?> parser) {
        LockSettings.require(hazelcast.getCluster().getMembers());
        // A missing right shows here. From lock(), the exception of a finally block's unlock() would hide it.
        hazelcast.getMap(LocksMap.NAME);
        return registers.get(key, absent -> new Register(caller, key, initialState, parser));
    }

    /**
     * Returns what replaces the open edition's stub. It is a dynamic proxy, because the stub's methods and constructor differ between
     * the versions of Hazelcast that a client may have.
     */
    public CPSubsystem inPlaceOf(CPSubsystem stub) {
        Class<?> type = stub.getClass();
        return (CPSubsystem) Proxy.newProxyInstance(
                type.getClassLoader(), type.getInterfaces(), (proxy, method, arguments) -> switch (method.getName()) {
                    case "getAtomicLong" -> getAtomicLong((String) arguments[0]);
                    case "getAtomicReference" -> getAtomicReference((String) arguments[0]);
                    case "getLock" -> getLock((String) arguments[0]);
                    case "equals" -> proxy == arguments[0];
                    // Hazelcast calls the first two itself.
                    case "accept", "getLocalCPMember", "hashCode", "toString" -> method.invoke(stub, arguments);
                    case "getSemaphore" -> throw refusal(method, "Use getLock, with one name for each permit.");
                    case "getCountDownLatch" -> throw refusal(method, "Count down with getAtomicLong, and poll it.");
                    case "getMap" -> throw refusal(method, "Use a stored IMap, with putIfAbsent and replace.");
                    default -> throw refusal(method, "There are no CP members or groups to manage.");
                });
    }

    private static UnsupportedOperationException refusal(Method method, String advice) {
        return new UnsupportedOperationException(
                "Throughline supports getLock, getAtomicLong and getAtomicReference, but not " + method.getName() + ". "
                        + advice);
    }

    /** Refuses further calls, and frees this instance's locks. Call it while the instance still runs. */
    @Override
    public void close() {
        caller.close();
        holds.close();
    }
}
