package io.throughline.admin.inspection;

import io.throughline.admin.setup.ReplicationState;
import io.throughline.admin.setup.StandbyCheck;
import io.throughline.admin.setup.UnfitServers;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import io.throughline.mapstore.shard.Receivers.Receiver;
import io.throughline.mapstore.shard.ShardFault;
import io.throughline.mapstore.shard.ShardProbe;
import io.throughline.mapstore.shard.Succession;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the servers of one shard in turn, apart from former primaries, and then says whether its writes are as safe as {@code durability} promises. */
final class ShardReplication {

    private static final Logger log = LoggerFactory.getLogger(ShardReplication.class);

    private final GridConfig config;
    private final ShardConfig shard;
    private final Succession succession;
    private final boolean settingUp;

    /** Former primaries are not among them. */
    private final List<HostAndPort> primaries = new ArrayList<>();

    private final Map<HostAndPort, List<ShardFault>> faultsOfPrimaries = new LinkedHashMap<>();

    /** Empty unless the grid has standbys: a provider may not implement what reports on PostgreSQL's own replication. */
    private final List<ReplicationState> states = new ArrayList<>();

    private final Map<HostAndPort, Long> positions = new HashMap<>();
    private int standbys;

    ShardReplication(GridConfig config, ShardConfig shard, Succession succession, boolean settingUp) {
        this.config = config;
        this.shard = shard;
        this.succession = succession;
        this.settingUp = settingUp;
    }

    /** @param connection with the members' role */
    void read(HostAndPort host, Connection connection, boolean primary) throws SQLException {
        if (primary) {
            primaries.add(host);
            faultsOfPrimaries.put(host, ShardProbe.faults(connection, config));
        } else {
            standbys++;
        }
        if (config.durability() == Durability.STANDBYS) {
            states.add(ReplicationState.read(host, connection));
            try {
                String query = primary ? StandbyCheck.KEEPS_WAL_FROM : StandbyCheck.NEEDS_WAL_FROM;
                positions.put(host, Long.valueOf(Queries.one(connection, query)));
            } catch (SQLException e) {
                log.debug("{} tells no WAL position, so the reason for a standby that is stuck is less exact", host, e);
            }
        }
    }

    List<Finding> findings() {
        StandbyCheck check = primaries.size() == 1 ? check(primaries.getFirst()) : null;
        List<Finding> findings = new ArrayList<>(ofRivals(check));
        faultsOfPrimaries.forEach((host, faults) -> findings.addAll(ofPrimary(host, faults)));
        for (ReplicationState standby : states) {
            if (!standby.primary() && standby.quorum().isEmpty()) {
                findings.add(finding(
                        Level.BREAKS_PROMISE,
                        standby.host(),
                        "replication",
                        "its synchronous_standby_names is empty: once promoted it would commit alone. List the shard's"
                                + " other servers there" + (check == null ? "" : ": " + check.quorumSetting())
                                + ". Under Patroni, list the cluster's members in postgresql.base.conf instead"));
            }
        }
        if (check != null) {
            findings.addAll(check.findings(positions));
        }
        if (standbys == shard.hosts().size()) {
            findings.add(new Finding(
                    Level.BREAKS_PROMISE,
                    shard.name(),
                    "primary",
                    "all of its servers are standbys. Promote the one that has received the most WAL, by SELECT"
                            + " pg_promote(), or add the primary to its hosts"));
        }
        return findings;
    }

    private List<Finding> ofPrimary(HostAndPort host, List<ShardFault> faults) {
        List<Finding> findings = new ArrayList<>();
        StandbyCheck check = check(host);
        for (ShardFault fault : faults) {
            boolean ofQuorum = fault.text().contains("synchronous_standby_names")
                    || fault.text().contains("synchronous standby");
            findings.add(finding(
                    fault.effect() == ShardFault.Effect.SLOW ? Level.COSTS_SPEED : Level.BREAKS_PROMISE,
                    host,
                    fault.check().equals("standbys") ? "replication" : fault.check(),
                    fault.text()
                            + (check != null && ofQuorum && primaries.size() == 1 ? ". " + check.wayToAQuorum() : "")));
        }
        if (faults.isEmpty()) {
            String promise =
                    "a write is acknowledged when " + config.durability().promise() + " (durability: "
                            + config.durability().key() + ")";
            findings.add(
                    check == null
                            ? finding(Level.FINE, host, "durability", promise)
                            : finding(Level.FINE, host, "replication", promise + ". " + quorumOf(host)));
        }
        return findings;
    }

    private String quorumOf(HostAndPort primary) {
        List<String> names = states.stream()
                .filter(state -> state.host().equals(primary))
                .flatMap(state -> state.physicalStandbys().stream())
                .filter(standby -> standby.streaming() && standby.inQuorum())
                .map(Receiver::name)
                .toList();
        return "A commit waits for the disk of a standby, of " + names.size() + " that are connected: "
                + String.join(", ", names);
    }

    private List<Finding> ofRivals(@Nullable StandbyCheck check) {
        List<Finding> findings = new ArrayList<>();
        for (HostAndPort host : shard.hosts()) {
            succession
                    .asFormerPrimary(host)
                    .map(verdict ->
                            "it " + verdict + ". Members refuse it, so stop it. If the shard was restored on it,"
                                    + " stop the other hosts instead, and run this again"
                                    + (check == null ? "" : ". Otherwise, clone it.\n" + check.recipe(host)))
                    .ifPresent(text -> findings.add(finding(Level.BREAKS_PROMISE, host, "primary", text)));
        }
        if (primaries.size() > 1) {
            findings.add(
                    new Finding(
                            Level.BREAKS_PROMISE,
                            shard.name(),
                            "primary",
                            UnfitServers.severalPrimaries(primaries)
                                    + "Their timelines do not show that one has replaced the other, so each may have writes that"
                                    + " the other lacks. Compare their rows, stop all but the one to keep, and run this again"));
        }
        return findings;
    }

    /** The servers that init is setting up have no standbys yet, so a host that does not answer cannot have taken over. */
    private Optional<String> objectionToClone(HostAndPort host, ReplicationState primary) {
        boolean isNew = settingUp
                && !primary.hasHadStandby()
                && succession.asFormerPrimary(host).isEmpty()
                && states.stream().noneMatch(state -> state.host().equals(host));
        return isNew ? Optional.empty() : succession.objectionToClone(host, primary.host());
    }

    private @Nullable StandbyCheck check(HostAndPort primary) {
        return states.stream()
                .filter(state -> state.host().equals(primary))
                .findFirst()
                .map(state -> new StandbyCheck(shard, state, states, host -> objectionToClone(host, state)))
                .orElse(null);
    }

    private Finding finding(Level level, HostAndPort host, String check, String text) {
        return new Finding(level, shard.name() + ", " + host, check, text);
    }
}
