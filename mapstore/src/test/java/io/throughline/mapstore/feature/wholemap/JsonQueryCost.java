package io.throughline.mapstore.feature.wholemap;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.PGConnection;

/**
 * Measures a stock client's query that finds 10 of a million rows through an index, in turns with plain JDBC, which asks the two shards one
 * after the other. The build does not run it. docs/internals/contributing.md has the command.
 */
@ExtendWith(SharedShards.class)
class JsonQueryCost {

    private static final int ROWS = 1_000_000;
    private static final int GROUPS = ROWS / 10;
    private static final int WARM_UP = 5_000;
    private static final int MEASURED = 2_000;
    private static final List<String> SHARDS = List.of("shard-1", "shard-2");

    /** Returns how many documents of a group it has found. */
    private interface Query {
        int find(int group) throws SQLException;
    }

    @Test
    void measure(GridDatabase database) throws SQLException, IOException {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> "whole-map-calls: stored\n" + yaml);
                Connection first = database.connect(SHARDS.get(0));
                Connection second = database.connect(SHARDS.get(1))) {
            List<Connection> shards = List.of(first, second);
            fill(database, shards);
            HazelcastInstance client = grid.newClient();
            try {
                IMap<String, HazelcastJsonValue> map = client.getMap("documents");
                compare(
                        "equal on a string",
                        group -> map.entrySet(Predicates.equal("email", email(group)))
                                .size(),
                        group -> select(shards, "value ->> 'email' = ?", email(group)));
                compare(
                        "between on numbers",
                        group -> map.entrySet(Predicates.between("number", group * 10, group * 10 + 9))
                                .size(),
                        group -> select(
                                shards,
                                "(value -> 'number')::jsonb BETWEEN ?::jsonb AND ?::jsonb",
                                Integer.toString(group * 10),
                                Integer.toString(group * 10 + 9)));
            } finally {
                client.shutdown();
            }
        }
    }

    private static String email(int group) {
        return "user" + group + "@example.org";
    }

    private static void fill(GridDatabase database, List<Connection> shards) throws SQLException, IOException {
        int partitions = database.config().partitions();
        for (int shard = 0; shard < shards.size(); shard++) {
            StringBuilder rows = new StringBuilder();
            for (int row = 0; row < ROWS; row++) {
                int partition = KeyPartition.of("key" + row, partitions);
                if (partition % shards.size() == shard) {
                    rows.append("key" + row + "\t" + partition + "\t{\"email\": \"" + email(row % GROUPS)
                            + "\", \"number\": " + row + ", \"name\": \"Ada Lovelace\"}\tnow\n");
                }
            }
            shards.get(shard)
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyIn(
                            "COPY documents.entries (key, partition, value, written_at) FROM STDIN",
                            new StringReader(rows.toString()));
            for (String sql : List.of(
                    "CREATE INDEX ON documents.entries ((value ->> 'email'))",
                    "CREATE INDEX ON documents.entries (((value -> 'number')::jsonb))",
                    "VACUUM ANALYZE documents.entries")) {
                database.execute(SHARDS.get(shard), sql);
            }
        }
    }

    private static int select(List<Connection> shards, String condition, String... arguments) throws SQLException {
        List<String> found = new ArrayList<>();
        for (Connection shard : shards) {
            try (PreparedStatement statement =
                    shard.prepareStatement("SELECT key, value FROM documents.entries WHERE " + condition)) {
                for (int index = 0; index < arguments.length; index++) {
                    statement.setString(index + 1, arguments[index]);
                }
                try (ResultSet rows = statement.executeQuery()) {
                    while (rows.next()) {
                        found.add(rows.getString(1) + rows.getString(2));
                    }
                }
            }
        }
        return found.size();
    }

    private static void compare(String title, Query grid, Query jdbc) throws SQLException {
        Random random = new Random(1);
        List<Query> queries = List.of(grid, jdbc);
        long[][] micros = new long[queries.size()][MEASURED];
        for (int round = -WARM_UP; round < MEASURED; round++) {
            for (int query = 0; query < queries.size(); query++) {
                long start = System.nanoTime();
                int found = queries.get(query).find(random.nextInt(GROUPS));
                micros[query][Math.max(0, round)] = (System.nanoTime() - start) / 1_000;
                assertThat(found).isEqualTo(10);
            }
        }
        System.out.printf("%s: grid %s, JDBC %s%n", title, summary(micros[0]), summary(micros[1]));
    }

    private static String summary(long[] micros) {
        Arrays.sort(micros);
        return "median %d µs (p10 %d, p90 %d)"
                .formatted(micros[MEASURED / 2], micros[MEASURED / 10], micros[MEASURED * 9 / 10]);
    }
}
