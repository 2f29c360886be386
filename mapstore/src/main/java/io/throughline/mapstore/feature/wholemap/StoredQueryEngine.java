package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.internal.util.collection.PartitionIdSet;
import com.hazelcast.map.impl.query.Query;
import com.hazelcast.map.impl.query.QueryEngine;
import com.hazelcast.map.impl.query.Result;
import com.hazelcast.map.impl.query.Target;
import io.throughline.mapstore.hazelcast.correction.transaction.TransactionMap;

/** The query engine of a member's own maps and of transactions. The local entries are the rows of the partitions that it owns. */
record StoredQueryEngine(StoredCalls calls, QueryEngine hazelcasts) implements TransactionMap.RowQueries {

    @Override
    public boolean readsRows(String map) {
        return !calls.isForMemory(map);
    }

    @Override
    @SuppressWarnings({"rawtypes", "unchecked", "TypeParameterUnusedInFormals"}) // as Hazelcast declares it
    public <T extends Result> T execute(Query query, Target target) {
        boolean local = target.mode() == Target.TargetMode.LOCAL_NODE;
        if (calls.isForMemory(query.getMapName())) {
            return hazelcasts.execute(query, target);
        }
        PartitionIdSet partitions = local ? calls.ownPartitions() : target.partitions();
        return (T) calls.call(query.getMapName(), rows -> calls.queries(rows).run(query, partitions));
    }
}
