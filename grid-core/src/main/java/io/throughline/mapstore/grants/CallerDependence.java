package io.throughline.mapstore.grants;

import io.throughline.mapstore.config.GridMapConfig;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the maps on views whose answer may depend on the role that asks. Members read a view with their own role, and keep one copy of
 * each row for all users, so such a map could show a user more than its own SELECT would. Stateless.
 *
 * <p>A view passes only if every part of it is known to be the same for all roles. The parts are the nodes of its parsed query in
 * {@code pg_rewrite}, the functions and operators that these call, and the relations that they read, at any depth. {@code pg_depend}
 * would not do, because it leaves out PostgreSQL's built-in functions. A node that a later PostgreSQL adds is unknown, and so is refused.
 * A name in the query that looks like a node can only cause a refusal.
 */
public final class CallerDependence {

    /** These nodes compute only from their arguments, or from the functions and relations that they name. */
    private static final String PLAIN_NODES = """
            QUERY RANGETBLENTRY RTEPERMISSIONINFO RANGETBLREF RANGETBLFUNCTION ALIAS FROMEXPR JOINEXPR TARGETENTRY SORTGROUPCLAUSE
            GROUPINGSET GROUPINGFUNC WINDOWCLAUSE SETOPERATIONSTMT COMMONTABLEEXPR CTESEARCHCLAUSE CTECYCLECLAUSE SUBLINK VAR CONST PARAM
            FUNCEXPR NAMEDARGEXPR AGGREF WINDOWFUNC OPEXPR DISTINCTEXPR NULLIFEXPR SCALARARRAYOPEXPR ROWCOMPAREEXPR BOOLEXPR NULLTEST
            BOOLEANTEST CASEEXPR CASEWHEN CASETESTEXPR COALESCEEXPR MINMAXEXPR ARRAYEXPR ROWEXPR FIELDSELECT SUBSCRIPTINGREF RELABELTYPE
            COERCEVIAIO ARRAYCOERCEEXPR CONVERTROWTYPEEXPR COLLATEEXPR SQLVALUEFUNCTION JSONCONSTRUCTOREXPR JSONVALUEEXPR JSONRETURNING
            JSONFORMAT JSONISPREDICATE CASE WHEN COALESCE MINMAX ARRAY ROW ROWCOMPARE COLLATE""";

    /**
     * These built-in functions are not immutable only because they read the clock, or settings such as the time zone, which every role may
     * choose for itself. The same holds for those behind the built-in operators and casts.
     */
    private static final String CLOCK_AND_FORMATS = """
            now transaction_timestamp statement_timestamp clock_timestamp age extract date_part date_trunc timezone make_timestamptz
            generate_series to_char to_date to_number to_timestamp concat concat_ws format array_to_string to_json to_jsonb row_to_json
            array_to_json json_build_object json_build_array jsonb_build_object jsonb_build_array json_agg jsonb_agg json_object_agg
            jsonb_object_agg""";

    /**
     * PostgreSQL applies a table's policies unless the owner of the view that reads it is exempt ({@code check_enable_rls}), and a policy
     * sees the caller. It applies none of a child table. {@link GrantsQuery} judges those of the map's own table for each user.
     *
     * <p>A materialized view has stored rows. PostgreSQL checks EXECUTE against the caller, and does not verify IMMUTABLE, so that label
     * counts only for built-in functions (ids below 16384) and those in C, which a superuser has installed.
     * An aggregate has the label whatever its functions do.
     * The first nine values of {@code SQLValueFunctionOp} are dates and times, and the others are names such as {@code current_user}.
     */
    private static final String SQL = """
            WITH RECURSIVE reached (declared, relation, reader) AS (
                SELECT declared, pg_class.oid, NULL::oid FROM unnest(?::text[], ?::text[]) AS given (declared, name)
                JOIN pg_catalog.pg_namespace ON nspname = (parse_ident(name))[1]::name
                JOIN pg_catalog.pg_class ON relnamespace = pg_namespace.oid AND relname = (parse_ident(name))[2]::name
                UNION
                SELECT declared, below.* FROM reached, LATERAL (
                    SELECT found[1]::oid, relowner
                    FROM pg_catalog.pg_class JOIN pg_catalog.pg_rewrite ON ev_class = pg_class.oid AND ev_type = '1',
                        regexp_matches(ev_action::text, ':relid (\\d+)', 'g') AS found
                    WHERE pg_class.oid = relation AND relkind = 'v'
                    UNION ALL
                    SELECT inhrelid, NULL FROM pg_catalog.pg_inherits WHERE inhparent = relation) AS below
            ), relations AS MATERIALIZED (
                SELECT declared, reader, pg_class.oid AS relation, format('%s.%I', relnamespace::regnamespace, relname) AS name,
                    relkind, reloptions, relowner, relrowsecurity, relforcerowsecurity
                FROM reached JOIN pg_catalog.pg_class ON pg_class.oid = relation
            ), queries AS MATERIALIZED (
                SELECT DISTINCT declared, name, ev_action::text COLLATE "C" AS tree
                FROM relations JOIN pg_catalog.pg_rewrite ON ev_class = relation AND ev_type = '1' WHERE relkind = 'v'
            ), calls (declared, name, called) AS MATERIALIZED (
                SELECT declared, name, found[1]::oid FROM queries, regexp_matches(tree, ':(?:funcid|aggfnoid|winfnoid) (\\d+)', 'g') AS found
                UNION
                SELECT declared, name, (SELECT oprcode::oid FROM pg_catalog.pg_operator WHERE oid = number[1]::oid)
                FROM queries, regexp_matches(tree, ':(?:opno|eqop|sortop|opnos \\(o)((?: \\d+)+)', 'g') AS found,
                    regexp_matches(found[1], '\\d+', 'g') AS number
            ), reasons (declared, reason) AS (
                SELECT declared, name || CASE
                    WHEN relkind NOT IN ('r', 'p', 'v', 'm') THEN ' is a foreign table or a sequence'
                    WHEN EXISTS (SELECT FROM pg_options_to_table(reloptions)
                        WHERE CASE option_name WHEN 'security_invoker' THEN option_value::boolean END) THEN ' has security_invoker'
                    WHEN relrowsecurity AND EXISTS (SELECT FROM pg_catalog.pg_roles WHERE oid = reader AND NOT (rolsuper OR rolbypassrls
                        OR NOT relforcerowsecurity AND pg_has_role(reader, relowner, 'USAGE'))) THEN ' has row-level security' END
                FROM relations
                UNION ALL
                SELECT declared, name || ' has an expression of the kind ' || found[1]
                FROM queries, regexp_matches(tree, '\\{(\\w+)', 'g') AS found WHERE found[1] <> ALL (?::text[])
                UNION ALL
                SELECT declared, name || ' uses current_user or a similar name' FROM queries WHERE tree ~ 'SQLVALUEFUNCTION :op (?![0-8] )'
                UNION ALL
                SELECT declared, format('%s calls %s.%I', name, pronamespace::regnamespace, proname)
                FROM calls JOIN pg_catalog.pg_proc ON pg_proc.oid = called
                WHERE NOT (has_function_privilege('public', called, 'EXECUTE') AND CASE
                    WHEN called >= 16384 THEN provolatile = 'i' AND prokind = 'f'
                        AND prolang IN (SELECT oid FROM pg_catalog.pg_language WHERE lanname IN ('c', 'internal'))
                    ELSE provolatile = 'i' OR proname::text = ANY (?::text[])
                        OR called IN (SELECT oprcode::oid FROM pg_catalog.pg_operator WHERE oid < 16384
                            UNION ALL SELECT castfunc FROM pg_catalog.pg_cast WHERE oid < 16384) END))
            SELECT declared, min(reason COLLATE "C") FROM reasons WHERE reason IS NOT NULL GROUP BY declared""";

    private CallerDependence() {}

    /**
     * Returns the cause and the way out for each map that users may not read, by its name.
     *
     * @param maps those of this shard, which have been looked up
     */
    public static Map<String, String> find(Connection connection, List<GridMapConfig> maps) throws SQLException {
        // A view may have taken a table's name since the member started.
        List<GridMapConfig> judged = maps.stream()
                .filter(map -> map.hasUserTable()
                        && !Objects.requireNonNull(map.userTable()).sameForAllUsers())
                .toList();
        if (judged.isEmpty()) {
            return Map.of();
        }
        Map<String, String> refusals = new HashMap<>();
        try (PreparedStatement query = connection.prepareStatement(SQL)) {
            query.setObject(1, judged.stream().map(GridMapConfig::name).toArray(String[]::new));
            query.setObject(2, judged.stream().map(GridMapConfig::table).toArray(String[]::new));
            query.setObject(3, PLAIN_NODES.split("\\s+"));
            query.setObject(4, CLOCK_AND_FORMATS.split("\\s+"));
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    refusals.put(rows.getString(1), refusal(rows.getString(1), rows.getString(2)));
                }
            }
        }
        return refusals;
    }

    private static String refusal(String map, String reason) {
        return "The rows of map '" + map + "' may depend on who asks, because " + reason
                + ". Members read them with their own role, so only administrators may use the map. Change the view. If every reader"
                + " may see what the members' role sees, set same-for-all-users: true for the map instead, and restart the members.";
    }
}
