package io.throughline.mapstore.shard;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.shard.Receivers.Receiver;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which host of throughline.yaml each standby is. A primary knows only the IP address that a standby connects from, and not
 * the port that it listens on, so this class asks the hosts under which name they follow the primary. Thread-safe.
 */
public final class StandbyAddresses {

    private static final Logger log = LoggerFactory.getLogger(StandbyAddresses.class);

    /** The hosts are asked again after this time, or as soon as the standbys change. */
    private static final Duration KEPT = Duration.ofMinutes(1);

    /** The fallback is the standby's cluster_name, or "walreceiver". */
    private static final String NAME = """
            SELECT coalesce(substring(conninfo FROM '(?:^| )application_name=(\\S+)'),
                            substring(conninfo FROM '(?:^| )fallback_application_name=(\\S+)'), '')
            FROM pg_stat_wal_receiver""";

    private record Answers(List<Receiver> standbys, Map<String, List<HostAndPort>> hostsByName, long nanos) {}

    private final ShardConnections connections;
    private final Map<String, Answers> byShard = new ConcurrentHashMap<>();

    public StandbyAddresses(ShardConnections connections) {
        this.connections = connections;
    }

    /** Returns each standby's {@code host:port}, or only its IP address if its name does not identify one host. */
    Function<Receiver, String> of(ShardConfig shard, String primary, List<Receiver> standbys) {
        Answers answers = byShard.get(shard.name());
        if (answers == null
                || !answers.standbys().equals(standbys)
                || System.nanoTime() - answers.nanos() > KEPT.toNanos()) {
            answers = new Answers(standbys, standbys.isEmpty() ? Map.of() : ask(shard, primary), System.nanoTime());
            byShard.put(shard.name(), answers);
        }
        Map<String, List<HostAndPort>> hostsByName = answers.hostsByName();
        return standby -> {
            List<HostAndPort> hosts = hostsByName.getOrDefault(standby.name(), List.of());
            long namesakes = standbys.stream()
                    .filter(other -> other.name().equals(standby.name()))
                    .count();
            return hosts.size() == 1 && namesakes == 1 ? hosts.get(0).toString() : standby.address();
        };
    }

    private Map<String, List<HostAndPort>> ask(ShardConfig shard, String primary) {
        Map<String, List<HostAndPort>> hostsByName = new HashMap<>();
        for (HostAndPort host : shard.hosts()) {
            if (host.toString().equals(primary)) {
                continue;
            }
            try (Connection connection = connections.standbyAt(host).getConnection();
                    Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery(NAME)) {
                if (row.next()) {
                    hostsByName
                            .computeIfAbsent(row.getString(1), name -> new ArrayList<>())
                            .add(host);
                }
            } catch (SQLException e) {
                log.debug("{} did not say under which name it follows the primary of {}", host, shard.name(), e);
            }
        }
        return hostsByName;
    }
}
