package io.throughline.admin;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import io.throughline.admin.inspection.DiskSettings;
import io.throughline.admin.inspection.ServerCheck;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import io.throughline.mapstore.internal.ServerFindings;
import io.throughline.mapstore.internal.ShardReport;
import io.throughline.mapstore.schema.UserTables;
import io.throughline.mapstore.settings.HazelcastSettings;
import io.throughline.mapstore.settings.SecureSettings;
import io.throughline.mapstore.settings.UndeclaredMapSettings;
import io.throughline.mapstore.shard.MissingPartitions;
import io.throughline.mapstore.shard.ShardFault;
import io.throughline.mapstore.shard.ShardLook;
import io.throughline.mapstore.shard.ShardProbe;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the servers and settings of a grid that break a promise or cost speed. It changes nothing. Stateless. */
public final class Inspection {

    private Inspection() {}

    /** Returns the physical standbys of a primary, as members report them. */
    public static List<ShardReport.Standby> standbys(Connection primary) throws SQLException {
        return ShardLook.standbys(primary);
    }

    /**
     * Completes the settings of a map on a user's table with the table's columns. Any other map is returned as it is.
     *
     * @param patience how long to wait for the table's shard
     * @throws io.throughline.mapstore.StartRefusedException if the shard does not answer, or the table does not fit
     */
    public static GridMapConfig lookUp(GridConfig grid, GridMapConfig map, Duration patience) {
        return UserTables.lookUp(grid, map, patience);
    }

    /** Inspects every server of every shard, using the grid's own roles. Each can take up to {@code connections.connect-timeout}. */
    public static ServerFindings ofServers(GridConfig grid) {
        return ServerCheck.inspect(grid);
    }

    /**
     * What keeps a shard's writes from being acknowledged or safe. The list is empty when all is well. The checks are:
     *
     * <ul>
     *   <li>{@code replication}: a write would not be durable. It is refused, unless {@link GridConfig#acknowledgesDegraded}.
     *   <li>{@code standbys}, {@code primary}, {@code tables}, {@code disk}, {@code restore}: a write waits or is refused.
     *   <li>{@code durability}: a write is acknowledged, and a power cut can take it.
     *   <li>{@code quorum}, which only costs speed: a receiver that is no standby is in the quorum beside a standby.
     * </ul>
     *
     * @param primary with the members' role
     */
    public static List<Finding> ofWrites(String shard, Connection primary, GridConfig config) throws SQLException {
        List<Finding> findings = new ArrayList<>();
        for (ShardFault fault : ShardProbe.faults(primary, config)) {
            Level level = fault.effect() == ShardFault.Effect.SLOW ? Level.COSTS_SPEED : Level.BREAKS_PROMISE;
            findings.add(new Finding(level, shard, fault.check(), fault.text()));
        }
        MissingPartitions missing = MissingPartitions.read(primary);
        if (!missing.isEmpty()) {
            findings.add(new Finding(Level.BREAKS_PROMISE, shard, "restore", missing.describe()));
        }
        DiskSettings.faults(primary, config.durability())
                .forEach(fault -> findings.add(new Finding(Level.BREAKS_PROMISE, shard, "durability", fault)));
        return findings;
    }

    /**
     * Inspects the Hazelcast settings that a member would run with.
     *
     * @param hazelcast is completed by this call, as it is when a member starts
     * @param subject whose settings they are
     */
    public static List<Finding> ofSettings(Config hazelcast, GridConfig grid, String subject) {
        List<Finding> findings = new ArrayList<>(HazelcastSettings.findings(hazelcast, grid, subject));
        bypasses(hazelcast, grid)
                .ifPresent(text -> findings.add(new Finding(
                        Finding.Level.BREAKS_PROMISE,
                        subject,
                        "security",
                        text.replaceAll("(?<!:)\n", ".").replaceAll("\\s+", " "))));
        return findings;
    }

    /** Names the settings of Hazelcast for which a secure member refuses to start. */
    private static Optional<String> bypasses(Config hazelcast, GridConfig grid) {
        try {
            if (grid.security() != null) {
                SecureSettings.check(hazelcast, grid.file());
            }
            return Optional.empty();
        } catch (StartRefusedException refused) {
            return Optional.ofNullable(refused.getMessage());
        }
    }

    /** Returns Hazelcast's settings of one of the maps that are written through. Call {@link #ofSettings} first. */
    public static MapConfig firstMap(Config hazelcast, GridConfig grid) {
        return HazelcastSettings.ofStoredMaps(hazelcast, grid).get(0);
    }

    /**
     * Returns the undeclared maps that a member would refuse, among those of Hazelcast's configuration and those given. Call {@link
     * #ofSettings} first.
     */
    public static List<String> refusedMaps(Config hazelcast, GridConfig grid, List<String> inMemory) {
        return Stream.concat(
                        UndeclaredMapSettings.onlyIn(hazelcast, grid).stream(),
                        inMemory.stream()
                                .filter(map -> UndeclaredMapSettings.refusesDespite(new MapConfig(map), map, grid)))
                .distinct()
                .toList();
    }

    /** Returns the kind of a built-in type, by its name in {@code pg_type}. */
    public static Kind kindOf(String type) {
        return UserTables.kindOf(type);
    }

    /**
     * Runs the checks of a member's start, and returns why it would be refused or would leave a map out of service.
     *
     * @param hazelcast is completed by this call, as it is when a member starts
     */
    public static List<String> obstaclesToStart(Config hazelcast, GridConfig grid) {
        List<String> obstacles = new ArrayList<>();
        try {
            HazelcastSettings.complete(hazelcast, grid);
            HazelcastSettings.check(hazelcast, grid);
        } catch (StartRefusedException refused) {
            obstacles.add(String.valueOf(refused.getMessage()));
        }
        bypasses(hazelcast, grid).ifPresent(obstacles::add);
        obstacles.addAll(ServerCheck.obstaclesToStart(grid));
        return obstacles;
    }

    /** Returns how long members with these settings hold an entry of a stored map. */
    public static Duration timeInMemory(Config hazelcast, GridConfig grid, GridMapConfig map) {
        return HazelcastSettings.timeInMemory(hazelcast, grid, map);
    }
}
