package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.internal.util.IterationType;
import com.hazelcast.map.impl.query.Query;
import com.hazelcast.map.impl.query.QueryEngine;
import com.hazelcast.map.impl.query.QueryResult;
import com.hazelcast.map.impl.query.QueryResultRow;
import com.hazelcast.map.impl.query.Result;
import com.hazelcast.map.impl.query.Target;
import io.throughline.mapstore.internal.CodedMessage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The member's query engine. Hazelcast fills a new query cache by asking each member's engine for its local entries. */
record QueryCacheFiller(StoredCalls calls, QueryCacheRepairs repairs, QueryCacheChecks checks, QueryEngine hazelcasts)
        implements QueryEngine {

    private static final Logger log = LoggerFactory.getLogger(QueryCacheFiller.class);

    @Override
    @SuppressWarnings({"rawtypes", "unchecked", "TypeParameterUnusedInFormals"}) // as Hazelcast declares it
    public <T extends Result> T execute(Query query, Target target) {
        String map = query.getMapName();
        if (target.mode() != Target.TargetMode.LOCAL_NODE || calls.isForMemory(map)) {
            return hazelcasts.execute(query, target);
        }
        repairs.followFills(map);
        Consumer<QueryResult> sent = checks.followFill(query);
        try {
            QueryResult rows = new StoredQueryEngine(calls, hazelcasts).execute(query, target);
            sent.accept(rows);
            return (T) (query.getIterationType() == IterationType.ENTRY ? new Snapshot(rows) : rows);
        } catch (HazelcastException failure) {
            // A client's getQueryCache throws this failure, but a member's ignores it.
            if (CodedMessage.of(failure).isPresent()) {
                log.warn(
                        "A new query cache of map {} could not be filled, so this member fills it in the background: {}",
                        map,
                        failure.getMessage());
                repairs.fill(map, calls.ownPartitions());
            }
            throw failure;
        }
    }

    /** Hazelcast adds the events that happened during the query, and would add a removal as an entry without a value. */
    private static final class Snapshot extends QueryResult {

        Snapshot(QueryResult rows) {
            super(IterationType.ENTRY, null, null, Long.MAX_VALUE, false);
            combine(rows);
        }

        @Override
        public void addRow(QueryResultRow event) {
            if (event.getValue() == null) {
                getRows().removeIf(row -> row.getKey().equals(event.getKey()));
            } else {
                super.addRow(event);
            }
        }
    }
}
