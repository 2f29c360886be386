package io.throughline.mapstore.schema;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.shard.RestoreMarks;
import io.throughline.mapstore.shard.SchemaVersion;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardProbe;
import io.throughline.mapstore.table.SecuredMark;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks, with the members' own role, whether the shards are what throughline.yaml says. Changes nothing. */
public final class SchemaCheck {

    private static final Logger log = LoggerFactory.getLogger(SchemaCheck.class);

    private final GridConfig config;

    private SchemaCheck(GridConfig config) {
        this.config = config;
    }

    /**
     * Connects to every primary; waits up to {@code connections.start-timeout} for those that aren't there yet.
     *
     * @throws io.throughline.mapstore.StartRefusedException naming everything that isn't as it should be, with shard,
     *     table and the way out
     */
    public static CheckedGrid verify(GridConfig config) {
        return run(
                config,
                (shard, connection) -> opensGrid(config) && SecuredMark.isOn(connection)
                        ? List.of("this grid is secure, but " + config.file()
                                + " would let anybody in without a login. Start with"
                                + " the file that has 'mode: require' in its block security. To switch security off, first run the members"
                                + " with 'mode: accept' (docs/operations/security.md#switching-security-off)")
                        : GroupGrants.strandedUsers(connection, config));
    }

    /** The mode accept lets anybody in too, but it is the way back from a secure grid. */
    private static boolean opensGrid(GridConfig config) {
        SecurityConfig security = config.security();
        return security == null || security.mode() == SecurityConfig.Mode.PREFER;
    }

    /**
     * What one shard says, whichever answers first: for a client, which has no use for the others before it writes to them.
     * Waits up to {@code connections.start-timeout} where none answers.
     *
     * @throws io.throughline.mapstore.StartRefusedException if none does, or if it says something else than the file
     */
    public static Placement placementOfAnyShard(GridConfig config) {
        return new SchemaCheck(config).runOnAny();
    }

    private Placement runOnAny() {
        for (ShardConfig shard : config.shards()) {
            Refusals faults = new Refusals();
            Placement placement;
            try (ShardSessions session = connector(config, Duration.ZERO).openToRead(List.of(shard))) {
                Refusals refusals = new Refusals();
                placement = new GridAgreement(config, GridTables.readAll(session))
                        .complete(refusals)
                        .orElseThrow(refusals::exception)
                        .placement();
                session.on(shard.name(), "looking at the schema", this::faultsForClient)
                        .forEach(reason -> faults.add(shard.name() + ": " + reason));
            } catch (StartRefusedException unreachable) {
                log.warn("{}", unreachable.getMessage());
                continue;
            }
            faults.throwIfAny();
            return placement;
        }
        return run(config, (shard, connection) -> List.of()).placement();
    }

    private List<String> faultsForClient(Connection connection) throws SQLException {
        if (!SchemaVersion.isCurrent(connection)) {
            return List.of(SchemaVersion.OUTDATED);
        }
        List<String> reasons = new ArrayList<>();
        // PostgreSQL accepts an integer for a bigint and the reverse, but the two widths belong to different partitions
        // and shards.
        for (GridMapConfig map : config.createdTables()) {
            ExpectedTables.of(map).onFormats(connection, config).ifPresent(reasons::add);
        }
        reasons.addAll(StrandedRows.on(connection, config).refusals());
        return reasons;
    }

    public static StartConnector connector(GridConfig config, Duration patience) {
        ShardConnections connections = new ShardConnections(
                config.database().name(), config.database().credentials(), config.connections(), "throughline start");
        return new StartConnector(connections, config.file(), "database", InstantSource.system(), patience);
    }

    private static CheckedGrid run(GridConfig file, Look ofMember) {
        return new StoredShards(file, connector(file, file.connections().startTimeout()))
                .withSessions((current, sessions) -> new SchemaCheck(current).check(sessions, ofMember));
    }

    private CheckedGrid check(ShardSessions sessions, Look ofMember) {
        OwnTables tables = new OwnTables(config, false);
        refuse(
                sessions,
                (shard, connection) -> Stream.concat(
                                DatabaseCheck.logging(shard).on(connection).stream(),
                                tables.ofGrid(connection).stream())
                        .toList());
        CheckedGrid grid = agreed(config, sessions);
        if (!sessions.lost().names().isEmpty()) {
            refuse(
                    sessions,
                    (shard, connection) -> RestoreMarks.isUnserved(connection)
                            ? sessions.lost().refusalsAfterRestore()
                            : List.of());
        }
        sessions.lost().warnings().forEach(warning -> log.warn("{}", warning));
        refuse(sessions, ofMember);
        refuse(
                sessions,
                (shard, connection) -> tables.ofMaps(connection, warning -> log.warn("{}: {}", shard, warning)));
        // The member starts nevertheless: it serves reads and other maps, and each write checks for itself.
        sessions.onEach("looking at its replication", connection -> ShardProbe.faults(connection, config))
                .forEach((shard, faults) -> faults.forEach(fault -> log.warn("{}: {}", shard, fault.text())));
        return grid;
    }

    private interface Look {
        List<String> at(String shard, Connection connection) throws SQLException;
    }

    private void refuse(ShardSessions sessions, Look look) {
        Refusals refusals = new Refusals();
        for (String shard : config.shardNames()) {
            sessions.on(shard, "looking at the schema", connection -> look.at(shard, connection))
                    .forEach(reason -> refusals.add(shard + ": " + reason));
        }
        refusals.throwIfAny();
    }

    /** @param sessions on all shards but the lost */
    public static CheckedGrid agreed(GridConfig config, ShardSessions sessions) {
        Refusals refusals = new Refusals();
        GridAgreement agreement = new GridAgreement(config, GridTables.readAll(sessions));
        Optional<CheckedGrid> grid = agreement.complete(refusals);
        agreement.refuseOtherVersions(sessions.lost(), refusals);
        refusals.throwIfAny();
        return grid.orElseThrow();
    }
}
