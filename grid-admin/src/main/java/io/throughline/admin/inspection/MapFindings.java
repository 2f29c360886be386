package io.throughline.admin.inspection;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import io.throughline.mapstore.schema.UserTables;
import io.throughline.mapstore.table.InterceptorMarks;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Finds why a map whose table is in order could still refuse some calls. */
final class MapFindings {

    private static final String SEES_MARKS = """
            SELECT EXISTS (SELECT FROM pg_class WHERE relnamespace = to_regnamespace('throughline') AND relname = 'intercepted_map'
                AND has_schema_privilege(relnamespace, 'USAGE') AND has_table_privilege(oid, 'SELECT'))""";

    private MapFindings() {}

    /** @param usable the shard's maps on users' tables, with their shapes */
    static List<Finding> of(Connection primary, GridConfig config, List<GridMapConfig> usable, String where)
            throws SQLException {
        List<Finding> findings = new ArrayList<>();
        for (GridMapConfig map : usable) {
            List<String> grants = UserTables.missingForQueries(primary, config, map);
            if (!grants.isEmpty()) {
                findings.add(new Finding(
                        Level.WARNING,
                        where,
                        "tables",
                        map.setting()
                                + ": a query fails if it compares a column whose type is in a schema that the members may not use."
                                + " Run as the schema's owner: " + String.join("; ", grants)));
            }
        }
        List<String> marked = Queries.holds(primary, SEES_MARKS) ? InterceptorMarks.all(primary) : List.of();
        if (!marked.isEmpty()) {
            findings.add(
                    new Finding(
                            Level.FINE,
                            where,
                            "interceptors",
                            "these maps refuse gets and writes while their interceptor is missing, as it is after all members have restarted: "
                                    + String.join(", ", marked).replaceAll("\\p{C}", "?")
                                    + ". Add it at every start, or call removeInterceptor with any id if a map should have none"));
        }
        return findings;
    }
}
