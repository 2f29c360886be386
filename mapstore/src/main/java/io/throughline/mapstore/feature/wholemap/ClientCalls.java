package io.throughline.mapstore.feature.wholemap;

import static com.hazelcast.internal.iteration.IterationPointer.decodePointers;
import static com.hazelcast.map.impl.EntryRemovingProcessor.ENTRY_REMOVING_PROCESSOR;

import com.hazelcast.client.impl.ClientEndpoint;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.MessageTaskFactory;
import com.hazelcast.client.impl.protocol.codec.MapContainsValueCodec;
import com.hazelcast.client.impl.protocol.codec.MapExecuteOnAllKeysCodec;
import com.hazelcast.client.impl.protocol.codec.MapExecuteWithPredicateCodec;
import com.hazelcast.client.impl.protocol.codec.MapFetchEntriesCodec;
import com.hazelcast.client.impl.protocol.codec.MapFetchKeysCodec;
import com.hazelcast.client.impl.protocol.codec.MapFetchWithQueryCodec;
import com.hazelcast.client.impl.protocol.codec.MapRemoveAllCodec;
import com.hazelcast.client.impl.protocol.codec.MapReplaceAllCodec;
import com.hazelcast.client.impl.protocol.task.AbstractMessageTask;
import com.hazelcast.client.impl.protocol.task.DestroyProxyMessageTask;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.client.impl.protocol.task.map.AbstractMapQueryMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapClearMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapContainsValueMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapEvictAllMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapExecuteOnAllKeysMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapExecuteWithPredicateMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapFetchEntriesMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapFetchKeysMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapFetchWithQueryMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapIsEmptyMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapRemoveAllMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapReplaceAllMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapSizeMessageTask;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.collection.PartitionIdSet;
import com.hazelcast.map.impl.LocalMapStatsUtil;
import com.hazelcast.map.impl.MapEntryReplacingEntryProcessor;
import com.hazelcast.map.impl.query.Query;
import com.hazelcast.query.PartitionPredicate;
import com.hazelcast.query.Predicate;
import io.throughline.mapstore.feature.wholemap.StoredRows.Search;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.hook.TaskMethods;
import io.throughline.mapstore.hazelcast.node.RawEntries;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Answers the requests of clients that concern a whole map. Each answer has the form that Hazelcast's task for the request encodes. */
@SuppressWarnings({"rawtypes", "unchecked"}) // Hazelcast's query classes use raw types.
final class ClientCalls implements ClientMessages.Link {

    /** @param parameters what Hazelcast's task has decoded */
    record Request(AbstractMessageTask<?> task, Object parameters, int partition, UUID client) {}

    private static final Set<Class<?>> BESIDE_QUERIES = Set.of(
            MapSizeMessageTask.class,
            MapIsEmptyMessageTask.class,
            MapContainsValueMessageTask.class,
            MapClearMessageTask.class,
            MapRemoveAllMessageTask.class,
            MapReplaceAllMessageTask.class,
            MapExecuteOnAllKeysMessageTask.class,
            MapExecuteWithPredicateMessageTask.class,
            MapFetchKeysMessageTask.class,
            MapFetchEntriesMessageTask.class,
            MapFetchWithQueryMessageTask.class);

    private final Node node;
    private final StoredCalls calls;
    private final TaskMethods methods = new TaskMethods();

    /** @throws ReflectiveOperationException if this Hazelcast has other fields or methods */
    ClientCalls(Node node, StoredCalls calls) throws ReflectiveOperationException {
        this.node = node;
        this.calls = calls;
    }

    @Override
    public MessageTask taskFor(ClientMessage message, Connection connection, MessageTaskFactory next) {
        MessageTask task = next.create(message, connection);
        if (task instanceof DestroyProxyMessageTask && !wantsMemory(connection)) {
            return new DestroyTask(message, node, connection, calls);
        }
        boolean onWholeMap = task instanceof AbstractMapQueryMessageTask
                || BESIDE_QUERIES.contains(task.getClass())
                || (task instanceof MapEvictAllMessageTask && calls.isPlain(mapOf(message)));
        boolean refused = task instanceof MapClearMessageTask && calls.hasUserTable(mapOf(message));
        return refused || (onWholeMap && !wantsMemory(connection) && !calls.isForMemory(mapOf(message)))
                ? new StoredCallTask(message, node, connection, (AbstractMessageTask<?>) task, this)
                : ListenerPredicates.checking(task, message, node, connection, calls);
    }

    private boolean wantsMemory(Connection connection) {
        ClientEndpoint client = node.getClientEngine().getEndpointManager().getEndpoint(connection);
        Set<String> labels = client == null ? null : client.getLabels();
        return labels != null && labels.contains(RawEntries.MEMORY_LABEL);
    }

    /** In every request on a map, its name follows the first frame. Hazelcast's own task reports a request that lacks it. */
    private static String mapOf(ClientMessage message) {
        ClientMessage.Frame name = message.getStartFrame().next;
        return name == null ? "" : new String(name.content, StandardCharsets.UTF_8);
    }

    TaskMethods methods() {
        return methods;
    }

    void onOwnThread(Runnable call) {
        calls.onClientThread(call);
    }

    @Nullable
    Object answer(Request request) {
        String map = request.task().getDistributedObjectName();
        if (request.task() instanceof MapClearMessageTask) {
            calls.checkClear(map);
        }
        return calls.call(map, rows -> answer(request, rows));
    }

    private @Nullable Object answer(Request request, StoredRows rows) {
        AbstractMessageTask<?> task = request.task();
        if (task instanceof AbstractMapQueryMessageTask query) {
            return query(query, rows);
        }
        Object given = request.parameters();
        int partition = request.partition();
        StoredPages pages = new StoredPages(rows);
        if (given instanceof MapFetchKeysCodec.RequestParameters fetch) {
            return pages.keys(partition, decodePointers(fetch.iterationPointers), fetch.batch);
        }
        if (given instanceof MapFetchEntriesCodec.RequestParameters fetch) {
            return pages.entries(partition, decodePointers(fetch.iterationPointers), fetch.batch);
        }
        if (given instanceof MapFetchWithQueryCodec.RequestParameters fetch) {
            var from = decodePointers(fetch.iterationPointers);
            return pages.projected(partition, from, fetch.batch, object(fetch.predicate), object(fetch.projection));
        }
        StoredWrites writes = calls.writes(rows, request.client());
        if (given instanceof MapExecuteOnAllKeysCodec.RequestParameters execute) {
            return writes.execute(object(execute.entryProcessor), Search.ofAll(false));
        }
        if (given instanceof MapExecuteWithPredicateCodec.RequestParameters execute) {
            return writes.execute(object(execute.entryProcessor), searchOf(object(execute.predicate)));
        }
        if (given instanceof MapRemoveAllCodec.RequestParameters remove) {
            return writes.execute(ENTRY_REMOVING_PROCESSOR, searchOf(object(remove.predicate)));
        }
        if (given instanceof MapReplaceAllCodec.RequestParameters replace) {
            writes.executeFor(partition, new MapEntryReplacingEntryProcessor<>(object(replace.function)));
            return null;
        }
        if (task instanceof MapEvictAllMessageTask) {
            return writes.evictAll();
        }
        LocalMapStatsUtil.incrementOtherOperationsCount(
                rows.context().getService(), rows.table().map());
        if (given instanceof MapContainsValueCodec.RequestParameters contains) {
            return calls.queries(rows).containsValue(contains.value);
        }
        if (task instanceof MapClearMessageTask) {
            return writes.clear();
        }
        return task instanceof MapSizeMessageTask ? (Object) rows.size() : (Object) !rows.hasAny();
    }

    private Object query(AbstractMapQueryMessageTask task, StoredRows rows) {
        Predicate predicate = methods.predicate(task);
        Query query = methods.query(task)
                .mapName(rows.table().map())
                .predicate(targetOf(predicate))
                .build();
        return methods.reduce(task, calls.queries(rows).run(query, partitionsOf(predicate)));
    }

    private Search searchOf(Predicate predicate) {
        return new Search(targetOf(predicate), partitionsOf(predicate), false);
    }

    private static Predicate targetOf(Predicate predicate) {
        return predicate instanceof PartitionPredicate limited ? limited.getTarget() : predicate;
    }

    private @Nullable PartitionIdSet partitionsOf(Predicate predicate) {
        return predicate instanceof PartitionPredicate limited
                ? node.getPartitionService().getPartitionIdSet(limited.getPartitionKeys())
                : null;
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // as Hazelcast's toObject
    private <T> T object(Data data) {
        return node.getSerializationService().toObject(data);
    }
}
