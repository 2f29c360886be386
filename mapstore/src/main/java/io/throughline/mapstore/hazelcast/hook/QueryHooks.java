package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.query.PartitionScanExecutor;
import com.hazelcast.map.impl.query.Query;
import com.hazelcast.map.impl.query.QueryRunner;
import com.hazelcast.map.impl.query.Result;
import com.hazelcast.query.impl.IndexProvider;
import com.hazelcast.query.impl.predicates.QueryOptimizer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** The hooks into queries of a member's memory. They may be set in any order. */
public final class QueryHooks {

    private static final String RUNNER = "mapQueryRunner";

    private final MapServiceContext context;
    private final List<BiConsumer<Query, Result<?>>> checks = new CopyOnWriteArrayList<>();

    QueryHooks(MapServiceContext context) {
        this.context = context;
    }

    public void wrapOptimizer(UnaryOperator<QueryOptimizer> wrapper) throws ReflectiveOperationException {
        PrivateFields.wrap(context.getClass(), "queryOptimizer", context, wrapper);
        replaceRunner();
    }

    /** A map keeps the provider that it finds when it is created. */
    public void wrapIndexProvider(UnaryOperator<IndexProvider> wrapper) throws ReflectiveOperationException {
        PrivateFields.wrap(context.getClass(), "indexProvider", context, wrapper);
    }

    /** Adds a check of this member's part of each answer. The check may throw, which fails the query. */
    public void checkAnswers(BiConsumer<Query, Result<?>> check) throws ReflectiveOperationException {
        checks.add(check);
        replaceRunner();
    }

    /** A runner keeps the optimizer that it was created with. */
    private void replaceRunner() throws ReflectiveOperationException {
        Object current = PrivateFields.get(context.getClass(), RUNNER, context);
        var scans = (PartitionScanExecutor) PrivateFields.get(QueryRunner.class, "partitionScanExecutor", current);
        QueryRunner runner =
                new QueryRunner(context, context.getQueryOptimizer(), scans, context.getResultProcessorRegistry()) {
                    @Override
                    public Result<?> runIndexOrPartitionScanQueryOnOwnedPartitions(Query query) {
                        Result<?> result = super.runIndexOrPartitionScanQueryOnOwnedPartitions(query);
                        checks.forEach(check -> check.accept(query, result));
                        return result;
                    }
                };
        PrivateFields.set(context.getClass(), RUNNER, context, runner);
    }
}
