package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.Secrets;
import io.throughline.mapstore.fixture.CachedCopies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.LongStream;

/** One map for each kind of table besides the simple ones, and what a test has written to them. Not thread-safe. */
final class TablesOfEachKind {

    private static final String MAPS = """
              objects: {key-format: any, value-format: any}
              "orders-*": {key-format: long, value-format: text}
              codes: {key-format: long, value-format: text, entry-ttl: row}
              customers: {table: customers, shard: shard-1, value-format: json, outside-writes: seen-at-once, keep-for: 1h}
            whole-map-calls: stored
            """;

    /** With this many keys, each member owns some. */
    private static final int KEYS = 30;

    private final LocalShards shards;
    private final String database;
    private final Map<String, Map<Long, Object>> written = new HashMap<>();
    private int round;

    TablesOfEachKind(LocalShards shards, String database) {
        this.shards = shards;
        this.database = database;
    }

    /** Creates the user's table, and appends the maps to a file that ends with its section {@code maps}. */
    void declareIn(Path throughlineYaml) throws IOException, SQLException {
        sql("""
                CREATE TABLE customers (id bigint PRIMARY KEY, name text);
                GRANT SELECT, INSERT, UPDATE, DELETE ON customers TO throughline;
                GRANT TRIGGER ON customers TO throughline_owner""");
        Files.writeString(throughlineYaml, MAPS, StandardOpenOption.APPEND);
    }

    /** Overwrites all entries. Each call also brings a new Compact schema and a new map of the pattern. */
    void write(HazelcastInstance client) {
        String text = "round" + ++round;
        written.put(
                "objects",
                entries(key -> GenericRecordBuilder.compact("Thing")
                        .setInt64(text, key)
                        .build()));
        written.put("orders-" + round, entries(key -> text));
        written.put("customers", customers(text));
        written.put("codes", entries(key -> text));
        written.forEach((map, entries) -> client.getMap(map).putAll(entries));

        IMap<Long, String> codes = client.getMap("codes");
        for (long key = 0; key < KEYS; key++) {
            codes.set(key, text, 1, TimeUnit.HOURS);
            codes.set(KEYS + key, "expires", 1, TimeUnit.SECONDS);
        }
        await().until(codes::size, size -> size == KEYS);
    }

    /** Reads each map from memory, from its rows, and as a whole. */
    void assertWritten(HazelcastInstance client) {
        written.forEach((name, entries) -> {
            IMap<Long, Object> map = client.getMap(name);
            assertThat(map.getAll(entries.keySet())).as(name).isEqualTo(entries);
            map.evictAll();
            assertThat(map.entrySet()).as("all of " + name).containsExactlyInAnyOrderElementsOf(entries.entrySet());
            assertThat(map.getAll(entries.keySet())).as("rows of " + name).isEqualTo(entries);
        });
    }

    /** A time to live would end with the event "expired". Only the change feed evicts. */
    void assertChangesBySqlAreSeen(HazelcastInstance client) throws SQLException {
        IMap<Long, Object> map = client.getMap("customers");
        Map<Long, Object> changed = customers("by SQL");
        Set<Long> dropped = new HashSet<>();
        await().untilAsserted(() -> {
            assertThat(map.getAll(changed.keySet())).hasSize(KEYS);
            long loaded = System.nanoTime();
            // The values stay the same, because members also evict a kept entry that differs from its row.
            sql("UPDATE customers SET name = name");
            // A copy that is gone within its time to live has not expired.
            while (dropped.size() < KEYS && System.nanoTime() - loaded < TimeUnit.SECONDS.toNanos(4)) {
                changed.keySet().stream()
                        .filter(key -> !CachedCopies.inMemory(map, key))
                        .forEach(dropped::add);
            }
            assertThat(dropped).isEqualTo(changed.keySet());
        });
        sql("UPDATE customers SET name = 'by SQL'");
        await().until(() -> map.getAll(changed.keySet()), changed::equals);
        written.put("customers", changed);
    }

    private static Map<Long, Object> customers(String name) {
        return entries(key -> new HazelcastJsonValue("{\"id\":" + key + ",\"name\":\"" + name + "\"}"));
    }

    private static Map<Long, Object> entries(Function<Long, Object> value) {
        return LongStream.range(0, KEYS).boxed().collect(toMap(key -> key, value));
    }

    private void sql(String sql) throws SQLException {
        String url = "jdbc:postgresql://" + shards.shard("shard-1").primary().address() + "/" + database;
        try (Connection connection = DriverManager.getConnection(
                        url, "postgres", Secrets.read(shards.secrets().postgres()));
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
