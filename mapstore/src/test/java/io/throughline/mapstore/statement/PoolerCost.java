package io.throughline.mapstore.statement;

import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.LocalShardsConfig;
import io.throughline.localpostgres.folder.Tree;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import javax.sql.DataSource;
import org.postgresql.PGConnection;

/**
 * Measures what a batch would cost if it could not rely on its session, as behind a pooler in transaction mode. No pooler takes part,
 * so its own cost is left out. This is not a test: it is run by hand on Linux. Run
 * {@code ./grid --version && mvn test-compile -pl mapstore -am}, and start this class with {@code mapstore/target/test-classes} and the jars
 * of {@code target/grid/current/lib} on the class path.
 */
final class PoolerCost {

    private static final int ROUNDS = 15;
    private static final int BATCHES = 200;
    private static final ColumnValue VALUE = new ColumnValue("v".repeat(200), 200);

    /** The cheapest way to send them: as further columns of the first statement. */
    private static final String SETTINGS = """
            , set_config('lock_timeout', '100ms', true), set_config('client_min_messages', 'warning', true),
            set_config('plan_cache_mode', 'force_generic_plan', true), set_config('enable_seqscan', 'off', true),
            set_config('jit', 'off', true), set_config('row_security', 'off', true)""";

    private record Variant(String name, Connection connection, int pid) {}

    private record Cost(double cpuMicros, double wallMicros) {}

    private PoolerCost() {}

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("throughline-pooler-cost-");
        try (LocalShards shards = LocalShards.start(LocalShardsConfig.in(folder).withShards(1))) {
            CheckCost.prepare(shards, folder);
            GridConfig config = new GridConfigReader().read(folder.resolve("throughline.yaml"));
            DataSource primary = new ShardConnections(
                            config.database().name(), config.database().credentials(), config.connections(), "cost")
                    .primaryOf(config.shards().get(0));
            List<Variant> variants = List.of(
                    variant("as it is", primary, true, ""),
                    variant("settings in each transaction", primary, true, SETTINGS),
                    variant("and no prepared statements", primary, false, SETTINGS));
            for (int rows : new int[] {1, 16, 64}) {
                compare(variants, Tables.of(config.maps().get(0)), rows);
            }
        }
        Tree.delete(folder);
    }

    private static Variant variant(String name, DataSource primary, boolean prepared, String settings)
            throws SQLException {
        Connection connection = primary.getConnection();
        PGConnection driver = connection.unwrap(PGConnection.class);
        if (!prepared) {
            driver.setPrepareThreshold(0);
        }
        Connection withSettings = (Connection) Proxy.newProxyInstance(
                PoolerCost.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (self, method, arguments) -> method.getName().equals("prepareStatement")
                        ? connection.prepareStatement(
                                ((String) arguments[0]).replaceFirst(" FROM throughline.writer\\b", settings + "$0"))
                        : method.invoke(connection, arguments));
        return new Variant(name, withSettings, driver.getBackendPID());
    }

    private static void compare(List<Variant> variants, Table table, int rows) throws SQLException, IOException {
        Random random = new Random(1);
        List<List<Cost>> rounds = new ArrayList<>();
        round(variants, table, rows, random); // warms up
        for (int round = 0; round < ROUNDS; round++) {
            rounds.add(round(variants, table, rows, random));
        }
        for (int i = 0; i < variants.size(); i++) {
            int index = i;
            System.out.printf(
                    "%2d rows  %-29s CPU µs %s  CPU %% %s  rows/s %% %s%n",
                    rows,
                    variants.get(i).name(),
                    spread(rounds.stream().map(r -> r.get(index).cpuMicros()).toList()),
                    spread(rounds.stream()
                            .map(r -> 100 * r.get(index).cpuMicros() / r.get(0).cpuMicros())
                            .toList()),
                    spread(rounds.stream()
                            .map(r -> 100 * r.get(0).wallMicros() / r.get(index).wallMicros())
                            .toList()));
        }
    }

    /** The variants take turns batch by batch, so that the machine's other work meets all of them alike. */
    private static List<Cost> round(List<Variant> variants, Table table, int rows, Random random)
            throws SQLException, IOException {
        long[] cpu = new long[variants.size()];
        long[] wall = new long[variants.size()];
        for (int batch = 0; batch < BATCHES * variants.size(); batch++) {
            int index = batch % variants.size();
            Variant variant = variants.get(index);
            WriteStatement statement = WriteStatement.of(
                    rows(table, rows, random), CommitGuard.STANDBYS, Duration.ofSeconds(1), BatchRights.ALL);
            long cpuBefore = cpuNanos(variant.pid());
            long begin = System.nanoTime();
            if (!statement
                    .execute(variant.connection(), new WriterStamp(CheckCost.MEMBER, 0))
                    .applied()) {
                throw new AssertionError("a batch was not written");
            }
            wall[index] += System.nanoTime() - begin;
            cpu[index] += cpuNanos(variant.pid()) - cpuBefore;
        }
        List<Cost> costs = new ArrayList<>();
        for (int i = 0; i < variants.size(); i++) {
            costs.add(new Cost(cpu[i] / 1e3 / BATCHES, wall[i] / 1e3 / BATCHES));
        }
        return costs;
    }

    private static List<RowWrite> rows(Table table, int count, Random random) {
        return random.ints(0, 20_000)
                .distinct()
                .limit(count)
                .mapToObj(number ->
                        new RowWrite(RowAddress.of(Verb.PUT, table, "key-" + number, 1, "shard-1"), VALUE, null))
                .toList();
    }

    private static long cpuNanos(int pid) throws IOException {
        String line = Files.readString(Path.of("/proc/" + pid + "/schedstat"));
        return Long.parseLong(line.substring(0, line.indexOf(' ')));
    }

    /** The median, and the least and greatest. */
    private static String spread(List<Double> figures) {
        List<Double> sorted = figures.stream().sorted().toList();
        return "%.1f (%.1f to %.1f)"
                .formatted(sorted.get(sorted.size() / 2), sorted.get(0), sorted.get(sorted.size() - 1));
    }
}
