package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.map.impl.query.Query;
import com.hazelcast.map.impl.query.QueryEngine;
import com.hazelcast.map.impl.query.Result;
import com.hazelcast.map.impl.query.Target;
import io.throughline.mapstore.hazelcast.correction.TransactionMap;

/** The query engine of a member's own maps and of transactions. A query for the local entries always means memory. */
record StoredQueryEngine(StoredCalls calls, QueryEngine hazelcasts) implements TransactionMap.RowQueries {

    @Override
    public boolean readsRows(String map) {
        return !calls.isForMemory(map);
    }

    @Override
    @SuppressWarnings({"rawtypes", "unchecked", "TypeParameterUnusedInFormals"}) // as Hazelcast declares it
    public <T extends Result> T execute(Query query, Target target) {
        if (target.mode() == Target.TargetMode.LOCAL_NODE || calls.isForMemory(query.getMapName())) {
            return hazelcasts.execute(query, target);
        }
        return (T) calls.call(query.getMapName(), rows -> calls.queries(rows).run(query, target.partitions()));
    }
}
