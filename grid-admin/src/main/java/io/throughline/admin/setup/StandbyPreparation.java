package io.throughline.admin.setup;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.schema.Pause;
import io.throughline.mapstore.shard.Receivers.Receiver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads what the servers of one shard lack for synchronous replication, and waits until the changes are in force. */
final class StandbyPreparation {

    /** Only a superuser can read and set how a standby connects. */
    private static final String MAY_LAY_OUT = "SELECT current_setting('is_superuser') = 'on'"
            + " AND current_setting('allow_alter_system', true) IS DISTINCT FROM 'off' AND NOT "
            + PreparationStep.Settings.UNDER_PATRONI;

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** A standby tries to connect every five seconds (wal_retrieve_retry_interval). */
    private static final int PAUSES = 150;

    private final AdministratorSessions servers;

    StandbyPreparation(AdministratorSessions servers) {
        this.servers = servers;
    }

    Map<HostAndPort, List<ServerChange>> missing() {
        Map<HostAndPort, List<ServerChange>> missing = new LinkedHashMap<>();
        List<HostAndPort> hosts = servers.shard().hosts();
        if (hosts.size() > 1 && servers.servers().stream().allMatch(this::mayLayOut)) {
            List<ReplicationState> states = states();
            StandbyLayout layout = new StandbyLayout(hosts, states);
            states.forEach(state -> missing.put(state.host(), layout.changes(state)));
            return missing;
        }
        // The standbys keep their names. A shard's only host may be an address that moves to whichever server is the
        // primary.
        HostAndPort primary = servers.primary();
        List<ServerChange> quorum = servers.on(
                primary, "reading its standbys", connection -> PreparationStep.QUORUM.missing(connection, Map.of()));
        if (hosts.size() == 1 && quorum.isEmpty() && waitsForNobody(primary)) {
            throw new StartRefusedException(servers.where(primary) + ": " + StandbyCheck.CHOOSE_DURABILITY);
        }
        servers.servers().stream().filter(this::waitsForNobody).forEach(host -> missing.put(host, quorum));
        return missing;
    }

    private boolean mayLayOut(HostAndPort host) {
        return servers.on(host, "reading its settings", connection -> Queries.holds(connection, MAY_LAY_OUT));
    }

    private boolean waitsForNobody(HostAndPort host) {
        return servers.on(
                host,
                "reading its settings",
                connection -> Queries.holds(connection, "SELECT current_setting('synchronous_standby_names') = ''"));
    }

    private List<ReplicationState> states() {
        List<ReplicationState> states = new ArrayList<>();
        for (HostAndPort host : servers.servers()) {
            states.add(
                    servers.on(host, "reading its replication", connection -> ReplicationState.read(host, connection)));
        }
        return states;
    }

    /**
     * Waits until every standby streams through its slot, as a standby reconnects when its name or slot changes. It gives up after a
     * while, and the check that follows names what is still wrong.
     */
    void awaitStandbys() {
        int pauses = 0;
        while (!settled(states()) && pauses++ < PAUSES) {
            if (!Pause.of(PAUSE)) {
                return;
            }
        }
    }

    private static boolean settled(List<ReplicationState> states) {
        return states.stream()
                        .filter(state -> !state.primary() && !state.slot().isEmpty())
                        .allMatch(standby -> states.stream()
                                .flatMap(state -> state.physicalStandbys().stream())
                                .anyMatch(receiver ->
                                        receiver.streaming() && receiver.slot().equals(standby.slot())))
                && states.stream()
                        .filter(state ->
                                state.primary() && !state.physicalStandbys().isEmpty())
                        .allMatch(primary -> primary.quorum().isEmpty()
                                || primary.physicalStandbys().stream().anyMatch(Receiver::inQuorum));
    }
}
