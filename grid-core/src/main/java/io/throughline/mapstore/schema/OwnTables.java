package io.throughline.mapstore.schema;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.shard.SchemaVersion;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the faults of Throughline's own tables on one shard, each of which keeps a member from starting. It changes nothing.
 *
 * @param migrationFollows whether to leave out what a migration would create
 */
public record OwnTables(GridConfig config, boolean migrationFollows) {

    public List<String> ofGrid(Connection connection) throws SQLException {
        if (SchemaVersion.isCurrent(connection)) {
            return check(connection, ExpectedTables.ofGrid());
        }
        return migrationFollows ? List.of() : List.of(SchemaVersion.OUTDATED);
    }

    /** @param warnings is told what a member starts with nevertheless */
    List<String> ofMaps(Connection connection, Consumer<String> warnings) throws SQLException {
        List<String> reasons = check(
                connection,
                config.createdTables().stream().map(ExpectedTables::of).toList());
        StrandedRows stranded = StrandedRows.on(connection, config);
        stranded.warnings().forEach(warnings);
        reasons.addAll(stranded.refusals());
        return reasons;
    }

    /** Returns what a starting member would find, in its migration and afterwards. */
    public List<String> all(Connection connection) throws SQLException {
        List<String> reasons = new ArrayList<>(ofGrid(connection));
        if (config.migration() != null) {
            if (reasons.isEmpty()) {
                reasons.addAll(new TableSwitch(config).on(connection));
            }
            reasons.addAll(new ForeignSchemas(config).on(connection));
        }
        reasons.addAll(ofMaps(connection, warning -> {}));
        return reasons;
    }

    private List<String> check(Connection connection, List<TableCheck> tables) throws SQLException {
        List<String> reasons = new ArrayList<>();
        for (TableCheck table : tables) {
            reasons.addAll(migrationFollows ? table.afterMigration(connection, config) : table.on(connection, config));
        }
        return reasons;
    }
}
