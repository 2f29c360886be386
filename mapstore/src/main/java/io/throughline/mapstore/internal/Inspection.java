package io.throughline.mapstore.internal;

import com.hazelcast.config.Config;
import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.internal.Finding.Level;
import io.throughline.mapstore.schema.Durability;
import io.throughline.mapstore.schema.ServerCheck;
import io.throughline.mapstore.settings.HazelcastSettings;
import io.throughline.mapstore.shard.ShardProbe;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Whether what a grid stands on keeps its promises, and what of it costs speed. Changes nothing. Stateless. */
public final class Inspection {

    /**
     * What was found on the servers.
     *
     * @param clocks by how many milliseconds each server's is ahead of this machine's
     */
    public record Servers(List<Finding> findings, Map<String, Long> clocks) {}

    private Inspection() {}

    /** Every server of every shard, with the grid's own roles. Takes up to {@code connections.connect-timeout} for each one. */
    public static Servers ofServers(GridConfig grid) {
        return ServerCheck.inspect(grid);
    }

    /**
     * Why a shard takes no writes, by its settings ({@code replication}) or for lack of others ({@code standbys}); and why a power cut can
     * take what it acknowledges ({@code durability}). Empty where all is well.
     *
     * @param primary with the members' role
     */
    public static List<Finding> ofWrites(String shard, Connection primary) throws SQLException {
        List<Finding> findings = new ArrayList<>();
        ShardHealth health = ShardProbe.of(shard, primary);
        if (!health.writable()) {
            boolean setting = health.reason().startsWith("synchronous_");
            findings.add(new Finding(
                    Level.BREAKS_PROMISE,
                    shard,
                    setting ? "replication" : "standbys",
                    health.reason() + (setting ? ". A superuser sets it, by ALTER SYSTEM" : "")));
        }
        Durability.faults(primary)
                .forEach(fault -> findings.add(new Finding(Level.BREAKS_PROMISE, shard, "durability", fault)));
        return findings;
    }

    /**
     * The settings that a member would run with.
     *
     * @param hazelcast is completed by this call, as it is when a member starts
     * @param subject whose settings they are
     */
    public static List<Finding> ofSettings(Config hazelcast, GridConfig grid, String subject) {
        return HazelcastSettings.findings(hazelcast, grid, subject);
    }
}
