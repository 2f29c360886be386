package io.throughline.mapstore.hazelcast.correction.index;

import static com.hazelcast.query.Predicates.and;
import static com.hazelcast.query.Predicates.equal;
import static com.hazelcast.query.Predicates.greaterThan;
import static com.hazelcast.query.Predicates.lessThan;
import static com.hazelcast.query.Predicates.or;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.config.IndexConfig;
import com.hazelcast.config.IndexType;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.query.PagingPredicate;
import com.hazelcast.query.Predicates;
import com.hazelcast.query.impl.AbstractIndex;
import com.hazelcast.query.impl.IndexStore;
import com.hazelcast.query.impl.InternalIndex;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class TolerantIndexTest {

    private static final String NUMBER = "10115";
    private static final String TEXT = "\"EC1A\"";

    private EmbeddedGrid grid;
    private IMap<String, HazelcastJsonValue> documents;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 1);
    }

    @AfterAll
    void end() {
        grid.close();
    }

    @BeforeEach
    void open() {
        documents = grid.member(0).getMap("documents");
    }

    /** The rows stay, but queries see only memory. */
    @AfterEach
    void dropIndexesAndMemory() {
        documents.destroy();
    }

    static Stream<IndexConfig> indexes() {
        return Stream.of(
                new IndexConfig(IndexType.SORTED, "zip"),
                new IndexConfig(IndexType.HASH, "zip"),
                new IndexConfig(IndexType.BITMAP, "zip"),
                new IndexConfig(IndexType.SORTED, "zip", "floor"),
                new IndexConfig(IndexType.HASH, "zip", "floor"));
    }

    @ParameterizedTest
    @MethodSource("indexes")
    void gets_writes_and_queries_work_where_an_attribute_has_several_types(IndexConfig index) {
        documents.addIndex(index);
        set("text", TEXT);
        set("loaded", NUMBER);
        documents.evict("loaded");

        assertThat(documents.get("loaded")).isEqualTo(document(NUMBER));
        set("loaded", NUMBER);
        set("written", NUMBER);
        set("object", "{\"a\": 1}");
        set("array", "[1]");
        set("null", "null");

        assertThat(documents.keySet(equal("zip", 10115))).containsExactlyInAnyOrder("loaded", "written");
        assertThat(documents.keySet(and(equal("zip", 10115), equal("floor", 1))))
                .containsExactlyInAnyOrder("loaded", "written");
        assertThat(documents.keySet(or(and(equal("zip", 10115), equal("floor", 1)), equal("zip", 7))))
                .containsExactlyInAnyOrder("loaded", "written");
        assertThat(documents.keySet(and(greaterThan("zip", 9), lessThan("zip", 20_000))))
                .containsExactlyInAnyOrder("loaded", "written");
    }

    @ParameterizedTest
    @MethodSource("indexes")
    void an_index_is_used_again_and_keeps_nothing_when_entries_have_changed_their_type_and_left(IndexConfig index) {
        documents.addIndex(index);
        set("stays", NUMBER);
        for (String other : List.of(TEXT, "true", "{}")) {
            set("changes", NUMBER);
            set("changes", other);
        }
        set("deleted", TEXT);
        set("evicted", TEXT);
        set("expires", TEXT);
        CachedCopies.endIn(documents, "expires", Duration.ofSeconds(1));
        assertThat(index(grid.member(0)).getPartitionStamp())
                .as("SQL waits for the index")
                .isNull();

        set("changes", "7.5");
        documents.delete("deleted");
        documents.evict("evicted");
        await().until(() -> !CachedCopies.inMemory(documents, "expires"));

        await().until(() -> index(grid.member(0)).getPartitionStamp() != null);
        assertThat(documents.keySet(and(equal("zip", 10115), equal("floor", 1))))
                .containsExactly("stays");
        assertThat(documents.getLocalMapStats().getIndexedQueryCount()).isEqualTo(1);
        documents.evictAll();
        set("fresh", NUMBER);
        assertThat(heldBy(index(grid.member(0)))).containsExactly("fresh");
    }

    @Test
    void an_index_can_be_added_to_mixed_entries_and_warns_once() {
        Logger log = (Logger) LoggerFactory.getLogger(TolerantIndex.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        List<String> numbers = setMany("number-", NUMBER, documents);
        setMany("text-", TEXT, documents);

        documents.addIndex(IndexType.SORTED, "zip");

        log.detachAppender(lines);
        assertThat(lines.list)
                .singleElement()
                .extracting(ILoggingEvent::getFormattedMessage)
                .asString()
                .contains("index documents_sorted_zip of map documents", "zip is a ");
        PagingPredicate<String, HazelcastJsonValue> pages = Predicates.pagingPredicate(equal("zip", 10115), 15);
        assertThat(documents.keySet(pages)).containsExactlyElementsOf(numbers.subList(0, 15));
        pages.nextPage();
        assertThat(documents.keySet(pages)).containsExactlyElementsOf(numbers.subList(15, 20));
    }

    @Test
    void an_array_with_several_types_is_not_indexed_in_part() {
        documents.addIndex(IndexType.SORTED, "zip[any]");
        set("numbers", "[1, 2]");
        set("mixed", "[2, \"two\", 3]");

        assertThat(documents.keySet(equal("zip[any]", 2))).containsExactlyInAnyOrder("numbers", "mixed");
        documents.delete("mixed");
        assertThat(heldBy(index(grid.member(0)))).containsExactly("numbers");
    }

    @Test
    void a_bitmap_index_loses_no_entry_whose_unique_key_is_missing_shared_or_changed() {
        IndexConfig index = new IndexConfig(IndexType.BITMAP, "floor");
        index.getBitmapIndexOptions().setUniqueKey("zip");
        documents.addIndex(index);
        set("first", "1");
        set("shared", "1");
        set("missing", "null");
        assertThat(documents.keySet(equal("floor", 1))).containsExactlyInAnyOrder("first", "shared", "missing");

        documents.delete("missing");
        set("first", "2");
        set("shared", "1");
        documents.delete("first");
        assertThat(heldBy(index(grid.member(0)))).containsExactly("shared");
    }

    @Test
    void a_number_that_queries_cannot_read_fails_them_as_it_does_without_an_index() {
        documents.addIndex(IndexType.SORTED, "zip");
        set("exponent", "1e5");
        assertThat(documents.keySet(greaterThan("zip", 5))).containsExactly("exponent");

        set("huge", "123456789012345678901234567890");
        documents.delete("exponent");
        assertThatThrownBy(() -> documents.keySet(greaterThan("zip", 5)))
                .hasMessageContaining("123456789012345678901234567890");
    }

    Stream<String> hardToParse() {
        return Stream.of(
                "[".repeat(499) + "]".repeat(499),
                "9".repeat(1_001),
                "1e999",
                "{\"" + "n".repeat(50_001) + "\": 1}",
                "{\"\\ud83d\\ude00\": \"\\ud83d\\ude00\"}");
    }

    /** Hazelcast parses each JSON value for its metadata, with limits of its own. */
    @ParameterizedTest(name = "value {index}")
    @MethodSource("hardToParse")
    void neither_metadata_nor_an_index_fails_an_insert_an_update_or_a_load(String zip) {
        documents.addIndex(IndexType.SORTED, "zip");
        documents.addIndex(IndexType.HASH, "this");
        set("hard", zip);
        set("hard", zip);
        documents.evict("hard");
        assertThat(documents.get("hard")).isEqualTo(document(zip));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv", "blobs"})
    void an_attribute_that_the_values_do_not_have_fails_no_write(String name) {
        IMap<String, Object> map = grid.member(0).getMap(name);
        Object value = name.equals("kv") ? "text" : new byte[] {1};
        map.addIndex(IndexType.HASH, "zip");

        map.set("a", value);
        map.evict("a");
        assertThat(map.get("a")).isEqualTo(value);
        assertThat(map.remove("a")).isEqualTo(value);
    }

    @Test
    void a_declared_index_follows_mixed_entries_through_migrations(GridDatabase database) {
        MapConfig declared = new MapConfig("documents")
                .setTimeToLiveSeconds(5)
                .addIndexConfig(new IndexConfig(IndexType.SORTED, "zip"));
        try (EmbeddedGrid growing =
                EmbeddedGrid.start(database, 1, yaml -> yaml, config -> config.addMapConfig(new MapConfig(declared)))) {
            IMap<String, HazelcastJsonValue> map = growing.member(0).getMap("documents");
            List<String> numbers = setMany("number-", NUMBER, map);
            List<String> texts = setMany("text-", TEXT, map);

            growing.join();
            growing.awaitSafe();

            assertThat(map.keySet(equal("zip", 10115))).containsExactlyInAnyOrderElementsOf(numbers);
            Stream.concat(numbers.stream(), texts.stream()).forEach(map::evict);
            for (HazelcastInstance member : growing.members()) {
                assertThat(heldBy(index(member))).isEmpty();
                assertThat(index(member).getPartitionStamp()).isNotNull();
            }
        }
    }

    private static HazelcastJsonValue document(String zip) {
        return new HazelcastJsonValue("{\"zip\": " + zip + ", \"floor\": 1}");
    }

    private void set(String key, String zip) {
        CachedCopies.setLasting(documents, key, document(zip));
    }

    private static List<String> setMany(String prefix, String zip, IMap<String, HazelcastJsonValue> map) {
        List<String> keys =
                IntStream.range(10, 30).mapToObj(number -> prefix + number).toList();
        keys.forEach(key -> CachedCopies.setLasting(map, key, document(zip)));
        return keys;
    }

    private static InternalIndex index(HazelcastInstance member) {
        MapService maps = ((HazelcastInstanceProxy) member)
                .getOriginal()
                .node
                .getNodeEngine()
                .getService(MapService.SERVICE_NAME);
        return maps.getMapServiceContext()
                .getMapContainer("documents")
                .getGlobalIndexRegistry()
                .getIndexes()[0];
    }

    /** The keys in Hazelcast's own structures. A query would hide those that are no longer in the map. */
    private static List<Object> heldBy(InternalIndex index) {
        try {
            var store = (IndexStore) PrivateFields.get(AbstractIndex.class, "indexStore", index);
            List<Object> keys = new ArrayList<>();
            if (store.isEvaluateOnly()) {
                store.evaluate(Predicates.notEqual("zip", -1), value -> value)
                        .forEach(entry -> keys.add(entry.getKey()));
            } else {
                store.getSqlRecordIterator(false).forEachRemaining(entry -> keys.add(entry.getKey()));
            }
            return keys.stream().distinct().toList();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
