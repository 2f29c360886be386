package io.throughline.mapstore.feature.heap;

import com.hazelcast.cluster.memberselector.MemberSelectors;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.QueryResultSizeExceededException;
import com.hazelcast.map.impl.query.Query;
import com.hazelcast.map.impl.query.QueryResult;
import com.hazelcast.map.impl.query.QueryResultRow;
import com.hazelcast.map.impl.query.Result;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.heap.HeapLimits;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a query whose answer would not fit on the member that gathers it. Each member measures its own part before it copies anything
 * into a message. Hazelcast's own limit counts entries, and cannot be set below 65,000. Thread-safe.
 */
record QueryAnswers(NodeEngineImpl engine, Predicate<String> maps, HeapLimits limits, Overloads overloads) {

    void check(Query query, Result<?> result) {
        if (result instanceof QueryResult rows && maps.test(query.getMapName())) {
            checkSize(query, rows);
        }
    }

    private void checkSize(Query query, QueryResult result) {
        long bytes = 0;
        for (QueryResultRow row : result) {
            bytes += sizeOf(row.getKey()) + sizeOf(row.getValue());
        }
        long limit =
                limits.gatheredAnswerOfOneOf(engine.getClusterService().getSize(MemberSelectors.DATA_MEMBER_SELECTOR));
        if (bytes > limit) {
            // After any other exception Hazelcast asks each partition by itself, and gathers the answer all the same.
            throw new QueryResultSizeExceededException(overloads
                    .refuse(
                            "this member's part of the answer to a query of map '" + query.getMapName() + "' exceeds "
                                    + limits.describe(limit),
                            "Use a narrower predicate, a paging predicate, the map's iterator or SQL")
                    .getMessage());
        }
    }

    private static int sizeOf(@Nullable Data data) {
        return data == null ? 0 : data.totalSize();
    }
}
