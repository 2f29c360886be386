package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.client.impl.protocol.task.AbstractMessageTask;
import com.hazelcast.core.DistributedObject;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.services.RemoteService;
import com.hazelcast.map.impl.operation.MultipleEntryOperationFactory;
import com.hazelcast.map.impl.operation.PartitionWideEntryOperationFactory;
import com.hazelcast.map.impl.operation.PartitionWideEntryWithPredicateOperationFactory;
import com.hazelcast.map.impl.proxy.MapProxyImpl;
import com.hazelcast.map.impl.tx.TransactionalMapProxy;
import com.hazelcast.map.impl.tx.VersionedValue;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.OperationFactory;
import com.hazelcast.spi.impl.operationservice.OperationService;
import com.hazelcast.spi.impl.proxyservice.impl.ProxyRegistry;
import com.hazelcast.spi.impl.proxyservice.impl.ProxyServiceImpl;
import com.hazelcast.transaction.HazelcastXAResource;
import com.hazelcast.transaction.impl.Transaction;
import com.hazelcast.transaction.impl.TransactionImpl;
import com.hazelcast.transaction.impl.TransactionLog;
import com.hazelcast.transaction.impl.xa.XAService;
import com.hazelcast.transaction.impl.xa.XATransaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The hooks into calls that write several keys. Stateless. */
public final class CallHooks {

    private static final String LOG = "transactionLog";
    private static final String WRITES = "txMap";
    private static final String LOCKED = "valueMap";
    private static final String OLD_VALUE = "value";
    private static final String OPERATIONS = "operationService";
    private static final String ENGINE = "nodeEngine";
    private static final String PROCESSOR = "entryProcessor";

    private static final Set<Class<?>> PROCESSOR_FACTORIES = Set.of(
            MultipleEntryOperationFactory.class,
            PartitionWideEntryOperationFactory.class,
            PartitionWideEntryWithPredicateOperationFactory.class);

    private CallHooks() {}

    /** Checks at the member's start that the other methods will work. */
    public static void link() throws ReflectiveOperationException {
        PrivateFields.require(TransactionImpl.class, LOG);
        PrivateFields.require(XATransaction.class, LOG);
        PrivateFields.require(TransactionalMapProxy.class, WRITES);
        PrivateFields.require(TransactionalMapProxy.class.getSuperclass(), LOCKED);
        PrivateFields.require(VersionedValue.class, OLD_VALUE);
        PrivateFields.require(MapProxyImpl.class.getSuperclass(), OPERATIONS);
        PrivateFields.handle(AbstractMessageTask.class, ENGINE, NodeEngine.class);
        for (Class<?> factory : PROCESSOR_FACTORIES) {
            PrivateFields.require(factory, PROCESSOR);
        }
    }

    public static void wrapLog(Transaction transaction, UnaryOperator<TransactionLog> wrapper) {
        wrap(
                transaction instanceof XATransaction ? XATransaction.class : TransactionImpl.class,
                LOG,
                transaction,
                wrapper);
    }

    /** Returns the keys that a transaction has set or removed in a map. */
    @SuppressWarnings("unchecked") // Reflection loses the map's types.
    public static Set<Data> writtenKeys(TransactionalMapProxy map) {
        return ((Map<Data, ?>) get(TransactionalMapProxy.class, WRITES, map)).keySet();
    }

    /** Tells the size of each key that a new map locks, with its old value. Hazelcast keeps both until the transaction ends. */
    public static void onLock(TransactionalMapProxy map, LongConsumer listener) {
        CallHooks.<Map<Data, VersionedValue>>wrap(
                TransactionalMapProxy.class.getSuperclass(), LOCKED, map, _ -> new HashMap<>() {
                    private static final long serialVersionUID = 1;

                    @Override
                    public @Nullable VersionedValue put(Data key, VersionedValue locked) {
                        Object old = CallHooks.get(VersionedValue.class, OLD_VALUE, locked);
                        listener.accept(key.totalSize() + (old instanceof Data value ? value.totalSize() : 0L));
                        return super.put(key, locked);
                    }
                });
    }

    /** Replaces what the member's {@code getXAResource} returns, unless that has been called already. */
    public static void wrapXaResource(NodeEngineImpl engine, UnaryOperator<HazelcastXAResource> wrapper)
            throws ReflectiveOperationException {
        ProxyRegistry registry =
                ((ProxyServiceImpl) engine.getProxyService()).getOrCreateRegistry(XAService.SERVICE_NAME);
        PrivateFields.<RemoteService>wrap(ProxyRegistry.class, "service", registry, hazelcasts -> new RemoteService() {
            @Override
            public DistributedObject createDistributedObject(String name, UUID source, boolean local) {
                return wrapper.apply((HazelcastXAResource) hazelcasts.createDistributedObject(name, source, local));
            }

            @Override
            public void destroyDistributedObject(String name, boolean local) {
                hazelcasts.destroyDistributedObject(name, local);
            }
        });
    }

    /** Returns null if the factory's operations run no entry processor. */
    public static @Nullable Object processorOf(OperationFactory factory) {
        return PROCESSOR_FACTORIES.contains(factory.getClass()) ? get(factory.getClass(), PROCESSOR, factory) : null;
    }

    /** Sends a call to several partitions in Hazelcast's place. */
    @FunctionalInterface
    public interface Sender {
        /**
         * @param partitions null for all
         * @return null to leave the call to Hazelcast
         */
        @Nullable
        CompletableFuture<Map<Integer, Object>> send(
                OperationFactory factory, @Nullable Collection<Integer> partitions);
    }

    public static void sendThrough(MapProxyImpl<?, ?> map, Sender sender) {
        CallHooks.<OperationService>wrap(
                MapProxyImpl.class.getSuperclass(), OPERATIONS, map, hazelcasts -> operations(hazelcasts, sender));
    }

    public static void sendThrough(AbstractMessageTask<?> task, Sender sender) {
        CallHooks.<NodeEngine>wrap(
                AbstractMessageTask.class,
                ENGINE,
                task,
                engine -> proxy(NodeEngine.class, (proxy, method, arguments) -> {
                    Object result = call(engine, method, arguments);
                    return result instanceof OperationService hazelcasts ? operations(hazelcasts, sender) : result;
                }));
    }

    private static OperationService operations(OperationService hazelcasts, Sender sender) {
        return proxy(OperationService.class, (proxy, method, arguments) -> {
            CompletableFuture<?> sent = switch (method.getName()) {
                case "invokeOnAllPartitions", "invokeOnAllPartitionsAsync" ->
                    sender.send((OperationFactory) arguments[1], null);
                case "invokeOnPartitions", "invokeOnPartitionsAsync" ->
                    sender.send((OperationFactory) arguments[1], partitions(arguments[2]));
                default -> null;
            };
            if (sent == null) {
                return call(hazelcasts, method, arguments);
            }
            return method.getReturnType() == Map.class ? sent.get() : sent;
        });
    }

    @SuppressWarnings("unchecked") // These are the types of the three overloads.
    private static Collection<Integer> partitions(Object given) {
        if (given instanceof Map<?, ?> byOwner) {
            return byOwner.values().stream()
                    .flatMap(owned -> ((List<Integer>) owned).stream())
                    .toList();
        }
        return given instanceof int[] array ? Arrays.stream(array).boxed().toList() : (Collection<Integer>) given;
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static @Nullable Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static Object get(Class<?> declaring, String name, Object owner) {
        try {
            return PrivateFields.get(declaring, name, owner);
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError(missing.toString(), missing);
        }
    }

    private static <T> void wrap(Class<?> declaring, String name, Object owner, UnaryOperator<T> wrapper) {
        try {
            PrivateFields.wrap(declaring, name, owner, wrapper);
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError(missing.toString(), missing);
        }
    }
}
