package shop;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.YamlClientConfigBuilder;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import db.callback.Report;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.ResilientGrid;
import io.throughline.mapstore.Throughline;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.postgresql.PGConnection;

/** Uses a grid, and then its own database with its own libraries. The arguments are member, client or locks, and a config folder. */
public final class Shop {

    private Shop() {}

    public static void main(String[] arguments) throws Exception {
        Path config = Path.of(arguments[1]);
        MeterRegistry meters = new SimpleMeterRegistry();
        if (arguments[0].equals("member")) {
            asMember(config, meters);
        } else {
            asClient(config, meters, arguments[0].equals("locks"));
        }
        if (meters.getMeters().stream()
                .anyMatch(meter -> meter.getId().getName().startsWith("throughline."))) {
            System.out.println("> The registry has Throughline's meters.");
        }
        useOwnDatabase();
    }

    private static void asMember(Path config, MeterRegistry meters) throws Exception {
        Throughline.migrate(config.resolve("with-another-map.yaml"), null);
        HazelcastInstance member = Throughline.open(config.resolve("throughline.yaml"), meters)
                .join(Config.loadFromFile(config.resolve("hazelcast.yaml").toFile()));
        try {
            Map<String, String> kv = member.getMap("kv");
            kv.put("member", "stored");
            System.out.println("> The grid answers: " + kv.get("member"));
        } finally {
            member.shutdown();
        }
    }

    private static void asClient(Path config, MeterRegistry meters, boolean locks) throws Exception {
        HazelcastInstance client = HazelcastClient.newHazelcastClient(new YamlClientConfigBuilder(
                        config.resolve("hazelcast-client.yaml").toFile())
                .build());
        try (ResilientGrid grid = ResilientGrid.open(client, config.resolve("throughline.yaml"), meters)) {
            if (locks) {
                client.getCPSubsystem().getLock("shop").lockAndGetFence();
            }
            grid.map("kv").put("client", "cached");
            grid.map("kv").putAllDirect(Map.of("client", "stored"));
            System.out.println(
                    "> The grid answers: " + grid.map("kv").get("client").value());
        } finally {
            client.shutdown();
        }
    }

    /** The pool's settings come from the file that the system property hikaricp.configurationFile names. */
    private static void useOwnDatabase() throws Exception {
        List<String> drivers = DriverManager.drivers()
                .map(driver -> driver.getClass().getName())
                .toList();
        System.out.println("> The drivers are " + new ObjectMapper().writeValueAsString(drivers) + ".");
        try (HikariDataSource pool = new HikariDataSource(new HikariConfig());
                Connection connection = pool.getConnection()) {
            connection.unwrap(PGConnection.class);
            Flyway.configure()
                    .dataSource(pool)
                    .defaultSchema("shop")
                    .callbacks(new Report())
                    .load()
                    .migrate();
        }
    }
}
