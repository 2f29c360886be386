package io.throughline.mapstore.feature.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapGetCodec;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.map.impl.MapService;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SecureDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.ClientXaResource;
import io.throughline.mapstore.hazelcast.access.EvictionMessage;
import io.throughline.mapstore.hazelcast.access.NoticeMessage;
import io.throughline.mapstore.hazelcast.access.ReadMessage;
import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Sends every request that has a codec in Hazelcast's jar to a member. The lists here do not come from the member's table. */
@ExtendWith(SharedShards.class)
class EveryMessageTest {

    private static final String FOR_EVERY_USER = """
            ClientAddClusterViewListener ClientAddPartitionLostListener ClientRemovePartitionLostListener ClientGetDistributedObjects
            ClientAddDistributedObjectListener ClientRemoveDistributedObjectListener ClientPing ClientStatistics ClientCreateProxies
            ClientLocalBackupListener ClientTriggerPartitionAssignment ClientAddMigrationListener ClientRemoveMigrationListener
            ClientSendSchema ClientFetchSchema ClientSendAllSchemas ClientAddCPGroupViewListener
            MapRemoveEntryListener MapRemovePartitionLostListener MultiMapRemoveEntryListener QueueRemoveListener TopicRemoveMessageListener
            ListRemoveListener SetRemoveListener ReplicatedMapRemoveEntryListener CacheRemoveEntryListener CacheRemoveInvalidationListener
            CacheRemovePartitionLostListener TransactionCreate TransactionCommit TransactionRollback
            MapFetchNearCacheInvalidationMetadata CacheFetchNearCacheInvalidationMetadata ContinuousQueryAddListener
            """;
    private static final String FOR_READERS = """
            ClientCreateProxy MapGet MapGetAll MapGetEntryView ThroughlineRead MapContainsKey MapContainsValue MapIsLocked MapSize MapIsEmpty
            MapAddEntryListener MapAddEntryListenerToKey MapAddEntryListenerWithPredicate MapAddEntryListenerToKeyWithPredicate
            MapAddPartitionLostListener MapAddNearCacheInvalidationListener
            MapKeySet MapValues MapEntrySet MapKeySetWithPredicate MapValuesWithPredicate MapEntriesWithPredicate
            MapKeySetWithPagingPredicate MapValuesWithPagingPredicate MapEntriesWithPagingPredicate MapFetchKeys MapFetchEntries
            MapFetchWithQuery MapAggregate MapAggregateWithPredicate MapProject MapProjectWithPredicate MapEventJournalSubscribe
            MapEventJournalRead TransactionalMapContainsKey TransactionalMapContainsValue TransactionalMapGet TransactionalMapSize
            TransactionalMapIsEmpty TransactionalMapKeySet TransactionalMapKeySetWithPredicate TransactionalMapValues
            TransactionalMapValuesWithPredicate ContinuousQueryPublisherCreate ContinuousQueryPublisherCreateWithValue
            ContinuousQueryMadePublishable ContinuousQuerySetReadCursor ContinuousQueryDestroyCache
            """;
    private static final String FOR_WRITERS = """
            MapPut MapSet MapPutAll MapTryPut MapPutIfAbsent MapPutTransient MapReplace MapReplaceIfSame MapSetTtl MapPutWithMaxIdle
            MapSetWithMaxIdle MapPutIfAbsentWithMaxIdle MapPutTransientWithMaxIdle MapLock MapTryLock MapUnlock MapForceUnlock
            MapAddIndex MapFlush MapEvict ThroughlineEvict MapEvictAll MapLoadAll MapLoadGivenKeys ThroughlineNotice
            TransactionalMapGetForUpdate TransactionalMapPut TransactionalMapSet
            TransactionalMapPutIfAbsent TransactionalMapReplace TransactionalMapReplaceIfSame
            """;

    private static final String DENIED = "[REFUSED ACCESS_DENIED]";
    private static final String SECRET = "the secret value";
    private static final SerializationService SERIALIZATION = new DefaultSerializationServiceBuilder().build();

    /** Counts how often it is deserialized. */
    private static final class Tripwire implements Serializable {
        private static final long serialVersionUID = 1;
        static final AtomicInteger TRIPS = new AtomicInteger();

        private Object readResolve() {
            TRIPS.incrementAndGet();
            return this;
        }
    }

    @Test
    void the_table_has_every_type_under_the_name_of_its_codec() throws Exception {
        MessageRules rules = new MessageRules();
        assertThat(requests("a", 0))
                .hasSizeGreaterThan(470)
                .allSatisfy((call, request) -> assertThat(rules.of(request.getMessageType()))
                        .as("%s in message-rules.txt", call)
                        .extracting(MessageRules.Rule::call)
                        .isEqualTo(call));
    }

    @Test
    void each_caller_gets_exactly_its_types_through(GridDatabase database) throws Exception {
        try (SecureDatabase secure = new SecureDatabase(database);
                EmbeddedGrid grid =
                        EmbeddedGrid.start(database, 1, yaml -> yaml + secure.yaml("plain-clients: [127.0.0.1]"))) {
            HazelcastInstance member = grid.member(0);
            grid.kv().set("a", SECRET);
            int partition = member.getPartitionService().getPartition("a").getPartitionId();
            String reader = secure.addUser("reader", "USAGE ON SCHEMA kv", "SELECT ON kv.entries");
            String writer = secure.addUser("writer", "USAGE ON SCHEMA kv", "SELECT, INSERT, UPDATE ON kv.entries");
            String other = secure.addUser("other", "USAGE ON SCHEMA kv, blobs", "ALL ON blobs.entries");

            for (var request : requests(new Tripwire(), partition).entrySet()) {
                try (RawClient anonymous = new RawClient(member)) {
                    assertThat(anonymous.ask(request.getValue()))
                            .as(request.getKey())
                            .startsWith(DENIED);
                }
            }
            sendAll(member, other, requests(new Tripwire(), partition), FOR_EVERY_USER);
            assertThat(Tripwire.TRIPS).hasValue(0);
            sendAll(member, reader, requests(new Tripwire(), partition), FOR_EVERY_USER + FOR_READERS);
            assertThat(Tripwire.TRIPS).hasPositiveValue();

            // The entry is in memory, where speed-ups answer without Hazelcast's task.
            grid.kv().set("a", SECRET);
            assertThat(sendAll(member, other, requests("a", partition), FOR_EVERY_USER))
                    .doesNotContain(SECRET);
            assertThat(sendAll(member, reader, requests("a", partition), FOR_EVERY_USER + FOR_READERS))
                    .contains(SECRET);
            assertThat(database.sum("SELECT count(*) FROM kv.entries WHERE value = '" + SECRET + "'"))
                    .isOne();
            sendAll(member, writer, requests("a", partition), FOR_EVERY_USER + FOR_READERS + FOR_WRITERS);
            assertThat(database.sum("SELECT count(*) FROM kv.entries WHERE value = 'a'"))
                    .isOne();

            sendAll(member, secure.addUser("boss", "throughline_admins"), Map.of("Unknown", bare(0x750100)), "");
        }
    }

    /** Returns all that the member has sent back. */
    private static String sendAll(
            HazelcastInstance member, String user, Map<String, ClientMessage> requests, String expected)
            throws IOException {
        try (RawClient client = new RawClient(member)) {
            assertThat(client.ask(client.login(user, SecureDatabase.passwordOf(user))))
                    .isEmpty();
            List<String> passed = new ArrayList<>();
            for (var request : requests.entrySet()) {
                if (!client.ask(request.getValue()).startsWith(DENIED + " user '" + user + "'")) {
                    passed.add(request.getKey());
                }
            }
            assertThat(passed)
                    .as(user)
                    .containsExactlyInAnyOrderElementsOf(expected.lines()
                            .flatMap(Pattern.compile(" ")::splitAsStream)
                            .toList());
            return client.received();
        }
    }

    /** Each request names kv, and has the payload as its keys, values and predicates. */
    private static Map<String, ClientMessage> requests(Object payload, int partition) throws Exception {
        Data data = SERIALIZATION.toData(payload);
        Map<String, ClientMessage> requests = new TreeMap<>();
        try (JarFile jar = new JarFile(Path.of(ClientMessage.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toFile())) {
            for (String file : jar.stream()
                    .map(entry -> entry.getName())
                    .filter(name -> name.matches(".*/protocol/codec/\\w+Codec.class"))
                    .toList()) {
                Class<?> codec = Class.forName(file.replace(".class", "").replace('/', '.'));
                for (Method method : codec.getMethods()) {
                    if (method.getName().equals("encodeRequest")) {
                        requests.put(
                                codec.getSimpleName().replaceFirst("Codec$", ""),
                                encode(method, data).setPartitionId(partition));
                    }
                }
            }
        }
        requests.put("ThroughlineRead", new ReadMessage("kv", List.of(data), 1, 10_000, false).encode());
        requests.put("ThroughlineEvict", new EvictionMessage("kv", List.of(data)).encode());
        requests.put("ThroughlineNotice", new NoticeMessage("kv", partition, new byte[0]).encode());
        requests.put("ThroughlineXaWrapper", ClientXaResource.messageFor(UUID.randomUUID()));
        return requests;
    }

    private static ClientMessage encode(Method method, Data data) throws ReflectiveOperationException {
        // Only the first text is the map's name, so a check that reads another one fails.
        String second = method.getDeclaringClass().getSimpleName().startsWith("ContinuousQuery")
                ? UUID.randomUUID().toString()
                : MapService.SERVICE_NAME;
        Iterator<String> texts = Stream.iterate("kv", earlier -> second).iterator();
        Object[] arguments = Arrays.stream(method.getParameters())
                .map(parameter -> switch (parameter
                        .getParameterizedType()
                        .getTypeName()
                        .replaceAll("\\w+\\.", "")) {
                    case "String" -> texts.next();
                    case "Data" -> data;
                    case "UUID" -> UUID.randomUUID();
                    case "byte[]" -> data.toByteArray();
                    case "Collection<String>" -> List.of("kv");
                    case "Collection<Data>" -> List.of(data);
                    default ->
                        parameter.getType() == Collection.class
                                ? List.of()
                                : Array.get(Array.newInstance(parameter.getType(), 1), 0);
                })
                .toArray();
        try {
            return (ClientMessage) method.invoke(null, arguments);
        } catch (InvocationTargetException needsAnObject) {
            return bare(
                    method.getDeclaringClass().getField("REQUEST_MESSAGE_TYPE").getInt(null));
        }
    }

    private static ClientMessage bare(int type) {
        return MapGetCodec.encodeRequest("kv", SERIALIZATION.toData("a"), 0).setMessageType(type);
    }
}
