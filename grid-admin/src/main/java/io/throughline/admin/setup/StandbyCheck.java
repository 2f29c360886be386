package io.throughline.admin.setup;

import static java.util.stream.Collectors.joining;

import io.throughline.admin.setup.ReplicationState.Slot;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import io.throughline.mapstore.shard.Quorum;
import io.throughline.mapstore.shard.Receivers.Receiver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Names the standbys of a shard that can't catch up, now or after their next absence, and says how to make or mend one. */
public final class StandbyCheck {

    static final String CHOOSE_DURABILITY = """
            this is the shard's only server, and no standby follows it. Say who keeps a second copy of the data:
              --durability provider   a managed service replicates the storage (RDS Multi-AZ, Aurora, Cloud SQL and others)
              --durability single     nobody does, and the data is lost if this server's disk is lost
              --durability standbys   PostgreSQL standbys do; name the primary and each standby among the shard's hosts""";

    /** In bytes, on a standby: it asks its primary for the WAL from here on. */
    public static final String NEEDS_WAL_FROM =
            "SELECT greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'::pg_lsn";

    /**
     * In bytes, on a primary: the start of the oldest WAL segment that it must keep. An ordinary role may not list the files themselves.
     * The last checkpoint removed what neither it, a slot nor wal_keep_size needed (KeepLogSeg in PostgreSQL's xlog.c).
     */
    public static final String KEEPS_WAL_FROM = """
            SELECT div(kept, segment) * segment
            FROM (SELECT least((SELECT min(restart_lsn) - '0/0' FROM pg_replication_slots WHERE wal_status <> 'lost'),
                               (SELECT least(redo_lsn - '0/0', checkpoint_lsn - '0/0'
                                             - pg_size_bytes(current_setting('wal_keep_size')))
                                FROM pg_control_checkpoint())) AS kept,
                         pg_size_bytes(current_setting('wal_segment_size')) AS segment) AS wal""";

    private static final String INIT = "grid-member init --apply, as a superuser,";

    private final ShardConfig shard;
    private final ReplicationState primary;
    private final List<ReplicationState> servers;
    private final Function<HostAndPort, Optional<String>> objections;

    /**
     * @param servers those that answered, the primary included
     * @param objections why a host must not be replaced with a clone of the primary
     */
    public StandbyCheck(
            ShardConfig shard,
            ReplicationState primary,
            List<ReplicationState> servers,
            Function<HostAndPort, Optional<String>> objections) {
        this.objections = objections;
        this.shard = shard;
        this.primary = primary;
        this.servers = servers;
    }

    /** @param positions the answers to {@link #NEEDS_WAL_FROM} and {@link #KEEPS_WAL_FROM}, of the servers that gave one */
    public List<Finding> findings(Map<HostAndPort, Long> positions) {
        List<Finding> findings = new ArrayList<>();
        for (ReplicationState standby : servers) {
            if (standby.primary()) {
                continue;
            }
            boolean walRemoved =
                    positions.getOrDefault(standby.host(), Long.MAX_VALUE) < positions.getOrDefault(primary.host(), 0L);
            String fault = standby.streams() ? ofStreaming(standby) : ofStuck(standby, walRemoved);
            if (!fault.isEmpty()) {
                findings.add(new Finding(Level.BREAKS_PROMISE, shard.name() + ", " + standby.host(), "standby", fault));
            }
            staleSlots(standby)
                    .forEach(slot -> findings.add(new Finding(
                            Level.BREAKS_PROMISE,
                            shard.name() + ", " + standby.host(),
                            "standby",
                            "its slot " + slot
                                    + " is left from its time as the primary. That slot is lost or will be, and the"
                                    + " other server may then be unable to follow this one after a promotion. "
                                    + renew(slot, "here"))));
        }
        List<Receiver> standbys = primary.physicalStandbys();
        long counted = standbys.stream().filter(Receiver::inQuorum).count();
        long following = servers.stream().filter(ReplicationState::streams).count();
        // ServerSettings reports a list that is not ANY.
        if (primary.quorum().matches("(?is)\\s*ANY\\s.*")
                && counted > 0
                && counted < Math.min(following, standbys.size())) {
            findings.add(new Finding(
                    Level.COSTS_SPEED,
                    shard.name() + ", " + primary.host(),
                    "quorum",
                    standbys.stream()
                                    .filter(standby -> !standby.inQuorum())
                                    .map(Receiver::name)
                                    .collect(joining(", ", "synchronous_standby_names leaves out ", ""))
                            + ", so commits wait whenever the other standbys are slow or away. " + wayToAQuorum()));
        }
        return findings;
    }

    /** Idle slots count only if init named them: Patroni keeps its own on the standbys, and advances them. */
    private List<String> staleSlots(ReplicationState standby) {
        return servers.stream()
                .filter(owner -> !owner.equals(standby))
                .flatMap(owner -> Stream.of(StandbyNames.of(owner.host()), owner.slot())
                        .filter(slot -> standby.slots().get(slot) == Slot.LOST
                                || (StandbyNames.isGenerated(slot) && standby.keepsInVain(slot, owner))))
                .distinct()
                .toList();
    }

    private static String renew(String slot, String where) {
        return INIT + " creates it anew. Or run SELECT pg_drop_replication_slot('" + slot + "') and " + create(slot)
                + " " + where;
    }

    private String ofStreaming(ReplicationState standby) {
        if (standby.slot().isEmpty()) {
            String slot = StandbyNames.of(standby.host());
            return standby.restoresWal()
                    ? ""
                    : "this standby has no replication slot. If it is away for long enough, the primary removes the WAL"
                            + " that it needs, and it never catches up. " + INIT + " gives it one. Or run "
                            + (primary.slots().containsKey(slot) ? "" : create(slot) + " on the primary, and ")
                            + "ALTER SYSTEM SET primary_slot_name = '" + slot + "' and SELECT pg_reload_conf() here";
        }
        boolean followsTheShard = servers.size() < shard.hosts().size()
                || servers.stream().anyMatch(server -> server.slots().get(standby.slot()) == Slot.IN_USE);
        return followsTheShard
                ? ""
                : "this standby follows " + standby.upstream() + ", which is no server of this shard. "
                        + follow(standby.host());
    }

    private String ofStuck(ReplicationState standby, boolean walRemoved) {
        Slot slot = primary.slots().get(standby.slot());
        if (slot == Slot.LOST && !walRemoved) {
            return "this standby can't stream, because its slot " + standby.slot()
                    + " on the primary is lost. The WAL that" + " it needs seems to be there still, so keep its data. "
                    + renew(standby.slot(), "on the primary");
        }
        if (slot == Slot.LOST) {
            return "this standby can't catch up: its slot " + standby.slot() + " on the primary is lost, because it was"
                    + " more than max_slot_wal_keep_size behind. " + recipe(standby.host());
        }
        if (walRemoved) {
            return "this standby can't catch up by streaming: the primary has already removed the WAL that it needs. "
                    + recipe(standby.host());
        }
        if (slot == null && !standby.slot().isEmpty()) {
            return "this standby can't stream, because the primary " + primary.host() + " has no slot " + standby.slot()
                    + ". Run " + create(standby.slot()) + " there";
        }
        return "this standby follows nobody, and its log says why. " + follow(standby.host());
    }

    private String follow(HostAndPort standby) {
        return "Its primary_conninfo must have host=" + primary.host().host() + " port="
                + primary.host().port()
                + ": change it by ALTER SYSTEM, keep the rest of it, and run SELECT pg_reload_conf()."
                + " If that doesn't help, it has to be replaced. " + recipe(standby);
    }

    private static String create(String slot) {
        return "SELECT pg_create_physical_replication_slot('" + slot + "')";
    }

    /** How to make this host a standby, or why that has to wait. */
    public String recipe(HostAndPort standby) {
        return objections
                .apply(standby)
                .map(objection -> "Keep the data of " + standby + " for now, because it may have writes that "
                        + primary.host() + " lacks: " + objection)
                .orElseGet(() -> commandsToClone(standby));
    }

    /** The standby gets its name only afterwards: pg_basebackup would otherwise count in the quorum while the copy is not whole. */
    private String commandsToClone(HostAndPort standby) {
        String name = StandbyNames.of(standby);
        Slot slot = primary.slots().get(name);
        return "To make " + standby + " a standby, stop it"
                + (slot == Slot.LOST ? ", run SELECT pg_drop_replication_slot('" + name + "') on the primary," : "")
                + " and run there as PostgreSQL's system user, with FOLDER as its data folder:"
                + " mv FOLDER FOLDER.before; pg_basebackup -h "
                + primary.host().host() + " -p " + primary.host().port() + " -U replicator -c fast -R"
                + (Objects.requireNonNullElse(slot, Slot.LOST) == Slot.LOST ? " -C" : "") + " -S " + name
                + " -D FOLDER && echo \"cluster_name = '" + name + "'\" >> FOLDER/postgresql.auto.conf";
    }

    /** What to do about a primary whose {@code synchronous_standby_names} is empty, wrong, or not satisfied. */
    public String wayToAQuorum() {
        List<Receiver> standbys = primary.physicalStandbys();
        if (primary.receivers().stream().anyMatch(receiver -> receiver.standby() != receiver.inQuorum())
                && !standbys.isEmpty()) {
            return INIT + " names the standbys and lists them. Or, on each server: " + quorumSetting()
                    + ". Under Patroni, set synchronous_mode: quorum instead";
        }
        if (shard.hosts().size() == 1 && primary.quorum().isEmpty()) {
            return "For grid-member init, " + CHOOSE_DURABILITY;
        }
        return shard.hosts().stream()
                .filter(host ->
                        servers.stream().noneMatch(server -> server.host().equals(host)))
                .map(host -> "\n" + recipe(host))
                .collect(joining("", "Start its standbys, or make them.", ""));
    }

    /** The statement that makes commits wait for the physical standbys, and what they need before it. */
    public String quorumSetting() {
        List<String> connected =
                primary.physicalStandbys().stream().map(Receiver::name).toList();
        boolean named = !connected.isEmpty()
                && connected.stream()
                        .allMatch(name -> !StandbyNames.isDefault(name)
                                && primary.receivers().stream()
                                                .filter(other -> other.name().equalsIgnoreCase(name))
                                                .count()
                                        == 1);
        List<String> generated = shard.hosts().stream().map(StandbyNames::of).toList();
        String quorum = Quorum.anyOf(
                named && !generated.containsAll(connected) ? connected : generated,
                Math.max(1, Math.min(Quorum.size(primary.quorum()), connected.size())));
        return "ALTER SYSTEM SET synchronous_standby_names = " + ServerPreparation.literal(quorum)
                + ", and SELECT pg_reload_conf()"
                + (named
                        ? ""
                        : ". Before that, give each standby its name from that list, as application_name in its primary_conninfo");
    }
}
