package io.throughline.mapstore.hazelcast.correction.index;

import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.IndexConfig;
import com.hazelcast.config.IndexType;
import com.hazelcast.internal.iteration.IndexIterationPointer;
import com.hazelcast.internal.util.collection.PartitionIdSet;
import com.hazelcast.map.impl.MapContainerImpl;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.operation.MapFetchIndexOperation;
import com.hazelcast.query.impl.IndexCopyBehavior;
import com.hazelcast.query.impl.IndexRegistry;
import com.hazelcast.spi.impl.NodeEngine;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs an index scan of Hazelcast's SQL on a map that the member does not know, to prove that {@link TolerantIndex} recognizes it. */
public final class IndexScanProbe {

    private static final String NAME = "throughline-probe";

    private IndexScanProbe() {}

    /** @throws IllegalStateException if the index does not notice the scan */
    public static void run(MapServiceContext context) {
        AtomicBoolean noticed = new AtomicBoolean();
        IndexRegistry indexes = indexes(context.getNodeEngine(), () -> noticed.set(true));
        var scan = new MapFetchIndexOperation(NAME, NAME, new IndexIterationPointer[0], new PartitionIdSet(1), 1) {
            void runHere() {
                runInternal();
            }
        };
        scan.setNodeEngine(context.getNodeEngine());
        scan.setMapContainer(new MapContainerImpl(NAME, new Config(), context) {
            @Override
            public IndexRegistry getGlobalIndexRegistry() {
                return indexes;
            }
        });
        scan.runHere();
        if (!noticed.get()) {
            throw new IllegalStateException("an index scan of Hazelcast's SQL cannot be recognized");
        }
    }

    private static IndexRegistry indexes(NodeEngine engine, Runnable onScan) {
        IndexRegistry indexes = IndexRegistry.newBuilder(
                        engine.getNode(),
                        NAME,
                        engine.getSerializationService(),
                        IndexCopyBehavior.NEVER,
                        InMemoryFormat.BINARY)
                .global(true)
                .partitionCount(1)
                .indexProvider((node, config, extractors, serialization, copying, stats, partitions, partition, map) ->
                        new TolerantIndex(
                                node, config, serialization, extractors, copying, stats, partitions, map, onScan))
                .build();
        indexes.addOrGetIndex(new IndexConfig(IndexType.SORTED, "this").setName(NAME));
        return indexes;
    }
}
