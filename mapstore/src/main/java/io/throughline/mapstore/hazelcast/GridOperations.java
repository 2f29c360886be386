package io.throughline.mapstore.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.internal.iteration.IterationPointer;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.operation.DefaultMapOperationProvider;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.MapOperationProvider;
import com.hazelcast.map.impl.operation.MapOperationProviders;
import com.hazelcast.map.impl.query.Query;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.BinaryOperationFactory;
import com.hazelcast.spi.impl.operationservice.OperationFactory;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.ThroughlineMapStoreFactory;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.hazelcast.access.HazelcastRuntime;
import io.throughline.mapstore.hazelcast.correction.index.GridIndexes;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.correction.record.NestedWrites;
import io.throughline.mapstore.hazelcast.correction.transaction.TransactionMap;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.hook.Hooks;
import io.throughline.mapstore.hazelcast.hook.LockNotes;
import io.throughline.mapstore.hazelcast.hook.StepFields;
import io.throughline.mapstore.hazelcast.shared.EvictAllOperations;
import io.throughline.mapstore.hazelcast.shared.PlainOperations;
import io.throughline.mapstore.hazelcast.shared.SilentEviction;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.hazelcast.speedup.GetCounts;
import io.throughline.mapstore.hazelcast.speedup.HitOperation;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Replaces Hazelcast's get with {@link HitOperation} for the grid's maps, makes their transactions load rows, and chooses their deletes and
 * evictions. Thread-safe.
 */
final class GridOperations extends MapOperationProviders {

    private final Predicate<String> maps;
    private final MapOperationProvider ours;
    private final MapOperationProvider others;

    private GridOperations(
            GridConfig grid,
            MapServiceContext service,
            Consumer<String> beforeScan,
            GetCounts counts,
            boolean directHits) {
        this.maps = grid.storedMaps();
        this.ours = new Ours(service, beforeScan, counts, directHits);
        this.others = new Others(service.getNodeEngine().getConfig(), grid);
    }

    /**
     * Also installs {@link GridRecordStore}, {@link GridIndexes} and {@link TransactionMap}. Must be called before the first map is used, because a map keeps
     * the providers that it finds.
     *
     * @throws ReflectiveOperationException if this Hazelcast has other fields
     */
    static void putInto(
            Hooks hooks,
            NodeEngineImpl engine,
            GridConfig grid,
            Consumer<String> beforeScan,
            GetCounts counts,
            boolean directHits)
            throws ReflectiveOperationException {
        StepFields.link();
        LockNotes.link();
        Predicate<String> maps = grid.storedMaps();
        MapService service = engine.getService(MapService.SERVICE_NAME);
        hooks.maps()
                .replaceOperations(
                        new GridOperations(grid, service.getMapServiceContext(), beforeScan, counts, directHits));
        // On a secure grid, one user's index or query cache must not fail another's writes, even if the map is in
        // memory only.
        Predicate<String> shared = map -> grid.security() != null && (!map.startsWith("__") || maps.test(map));
        GridIndexes.putInto(hooks, service.getMapServiceContext(), maps, shared, beforeScan);
        hooks.context()
                .createRecordStores(place -> maps.test(place.map().getName()) ? GridRecordStore.create(place) : null);
        TransactionMap.putInto(hooks, engine, maps);
        hooks.messages().add(ClientMessages.Stage.EVICTIONS, new ClientEvictions(engine.getNode()));
    }

    @Override
    public MapOperationProvider getOperationProvider(String map) {
        return maps.test(map) ? ours : others;
    }

    private static final class Ours extends DefaultMapOperationProvider {

        private final MapServiceContext service;
        private final Consumer<String> beforeScan;
        private final GetCounts counts;
        private final boolean directHits;

        Ours(MapServiceContext service, Consumer<String> beforeScan, GetCounts counts, boolean directHits) {
            this.service = service;
            this.beforeScan = beforeScan;
            this.counts = counts;
            this.directHits = directHits;
        }

        @Override
        public MapOperation createGetOperation(String map, Data key) {
            return new HitOperation(map, key, counts, directHits);
        }

        @Override
        @SuppressWarnings("rawtypes") // as Hazelcast declares it
        public MapOperation createEntryOperation(String map, Data key, EntryProcessor processor) {
            return NestedWrites.entryOperation(map, key, processor);
        }

        @Override
        public MapOperation createEvictOperation(String map, Data key, boolean asyncBackup) {
            return isPlain(map) ? new PlainOperations.Evict(map, key) : new SilentEviction(map, key, asyncBackup);
        }

        @Override
        public MapOperation createDeleteOperation(String map, Data key, boolean withoutWan) {
            return new PlainOperations.Delete(map, key);
        }

        /** In a map without a store, a putTransient is a set. */
        @Override
        public MapOperation createPutTransientOperation(String map, Data key, Data value, long ttl, long maxIdle) {
            return isPlain(map)
                    ? createSetOperation(map, key, value, ttl, maxIdle)
                    : super.createPutTransientOperation(map, key, value, ttl, maxIdle);
        }

        /** An application's evictAll on a plain map does not come here, because it is a call on all rows. */
        @Override
        public MapOperation createEvictAllOperation(String map) {
            return new EvictAllOperations.Copies(map);
        }

        @Override
        public OperationFactory createEvictAllOperationFactory(String map) {
            return new BinaryOperationFactory(createEvictAllOperation(map), service.getNodeEngine());
        }

        @Override
        public MapOperation createFetchEntriesOperation(String map, IterationPointer[] pointers, int size) {
            checkScanOfMemory(map);
            return super.createFetchEntriesOperation(map, pointers, size);
        }

        @Override
        public MapOperation createFetchWithQueryOperation(
                String map, IterationPointer[] pointers, int size, Query query) {
            checkScanOfMemory(map);
            return super.createFetchWithQueryOperation(map, pointers, size, query);
        }

        /**
         * A client's request comes here only if it is meant for memory, and Hazelcast makes its operation on the partition thread (5.7.0,
         * {@code AbstractPartitionMessageTask}). Every other caller is checked, such as Jet's map source, which SQL uses.
         */
        private void checkScanOfMemory(String map) {
            if (!HazelcastRuntime.isRunningOnPartitionThread()) {
                beforeScan.accept(map);
            }
        }

        private boolean isPlain(String map) {
            return StoreArguments.of(service.getMapContainer(map)).store().isPlain();
        }
    }

    private static final class Others extends DefaultMapOperationProvider {

        private final Config config;
        private final GridConfig grid;

        Others(Config config, GridConfig grid) {
            this.config = config;
            this.grid = grid;
        }

        /** A resilient client knows only throughline.yaml. At {@code MAP_UNDECLARED} it would write to the shard instead. */
        @Override
        public MapOperation createSetOperation(String map, Data key, Data value, long ttl, long maxIdle) {
            if (value.getType() == AttemptEnvelope.TYPE_ID
                    && grid.whyLeftInMemory(map).isPresent()) {
                throw new HazelcastException(new RefusedException(
                                ErrorCode.ENVELOPE_INVALID,
                                "Nothing was stored. A resilient client needs a stored map, but " + grid.missing(map)
                                        + ".",
                                null)
                        .getMessage());
            }
            return super.createSetOperation(map, key, value, ttl, maxIdle);
        }

        /** An undeclared map's store refuses what is written. It is never told of a {@code putTransient}, but of a {@code set}. */
        @Override
        public MapOperation createPutTransientOperation(String map, Data key, Data value, long ttl, long maxIdle) {
            String store = config.findMapConfig(map).getMapStoreConfig().getFactoryClassName();
            return ThroughlineMapStoreFactory.class.getName().equals(store)
                    ? createSetOperation(map, key, value, ttl, maxIdle)
                    : super.createPutTransientOperation(map, key, value, ttl, maxIdle);
        }
    }
}
