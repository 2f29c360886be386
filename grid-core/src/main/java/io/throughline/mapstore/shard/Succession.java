package io.throughline.mapstore.shard;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the members' rule for a former primary ({@link HostHistory}) for a command that asks each host of a shard itself. Read all
 * hosts that answer before you ask for a verdict. Thread-safe.
 */
public final class Succession {

    private final List<HostAndPort> hosts;
    private final Map<HostAndPort, HostHistory> histories = new HashMap<>();

    public Succession(ShardConfig shard) {
        this.hosts = shard.hosts();
    }

    /** @param connection outside a transaction, because a server may refuse the question */
    public void read(HostAndPort host, Connection connection) throws SQLException {
        if (hosts.size() > 1) {
            HostHistory.of(connection).ifPresent(history -> add(host, history));
        }
    }

    synchronized void add(HostAndPort host, HostHistory history) {
        histories.put(host, history);
    }

    /** Returns "is a former primary" with the evidence, if members refuse this host as one. */
    public synchronized Optional<String> asFormerPrimary(HostAndPort host) {
        HostHistory history = histories.get(host);
        if (history == null || history.standby()) {
            return Optional.empty();
        }
        return history.successorAmong(beside(host), 0)
                .map(successor -> NoPrimary.FormerHost.describe(history.timeline(), history.evidenceOf(successor)));
    }

    /**
     * Returns why a host must not be replaced with a clone of this primary. Nothing speaks against that only if the histories show that
     * the primary is the shard's newest server.
     */
    public synchronized Optional<String> objectionToClone(HostAndPort host, HostAndPort primary) {
        HostHistory source = histories.get(primary);
        if (source == null) {
            return Optional.of(primary + " does not tell its timeline, so it may be a former primary");
        }
        HostHistory own = histories.get(host);
        if (own != null && own.cluster() != source.cluster()) {
            return Optional.of(host + " belongs to another PostgreSQL cluster than " + primary);
        }
        if (own != null && own.timeline() > source.timeline()) {
            return Optional.of(
                    host + " is on timeline " + own.timeline() + ", and " + primary + " only on " + source.timeline());
        }
        if (source.leadsMostOf(hosts.size(), beside(primary).values())) {
            return Optional.empty();
        }
        return hosts.stream()
                .filter(other -> !histories.containsKey(other))
                .findFirst()
                .map(silent -> silent + " has not told its timeline, and may have replaced " + primary
                        + " as the primary. Start it, or remove it from the shard's hosts if it is lost for good");
    }

    private Map<HostAndPort, HostHistory> beside(HostAndPort host) {
        Map<HostAndPort, HostHistory> others = new HashMap<>(histories);
        others.remove(host);
        return others;
    }
}
