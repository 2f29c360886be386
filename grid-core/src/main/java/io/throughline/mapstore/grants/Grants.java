package io.throughline.mapstore.grants;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.TableShape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What PostgreSQL gives one user.
 *
 * @param roles the user's own role, and those whose rights it inherits
 * @param privileges those on each table, by the name or pattern that declares it in throughline.yaml
 * @param closed the maps on which no grant gives a right, each with the reason from {@link CallerDependence}
 */
public record Grants(Set<String> roles, Map<String, Set<String>> privileges, Map<String, String> closed) {

    /** Stands among a table's privileges if the user may use its schema. */
    public static final String SCHEMA_USAGE = "USAGE";

    /** Stands among a table's privileges if PostgreSQL hides no row from the user. Memory has the same entries for everybody. */
    public static final String ALL_ROWS = "ALL ROWS";

    public static final Grants NONE = new Grants(Set.of(), Map.of(), Map.of());

    public Set<String> on(String table) {
        return privileges.getOrDefault(table, Set.of());
    }

    /** Returns the rights that a table's privileges give together with the user's groups. An administrator needs none of them. */
    public Set<Right> rightsOn(String table, String memberRole) {
        Set<String> held = on(table);
        Set<Right> rights = EnumSet.noneOf(Right.class);
        if (held.contains(SCHEMA_USAGE) && held.contains(ALL_ROWS) && !closed.containsKey(table)) {
            Arrays.stream(Right.values())
                    .filter(right -> !right.privileges().isEmpty()
                            && held.containsAll(right.privileges())
                            && roles.contains(right.group().role(memberRole)))
                    .forEach(rights::add);
        }
        return rights;
    }

    /** Says in sentences why a map's table does not give a right, and how to change that. */
    public String obstacle(String user, Right right, GridMapConfig map) {
        if (!GrantsQuery.isLookedUp(map)) {
            return "The map is out of service, so its table's grants are unknown. Run doctor.";
        }
        String refusal = closed.get(map.name());
        if (refusal != null) {
            return refusal;
        }
        Set<String> held = on(map.name());
        if (!held.isEmpty() && !held.contains(ALL_ROWS)) {
            return map.table()
                    + " has row-level security, and members cannot hide rows from some users. Disable it, or give the user BYPASSRLS.";
        }
        List<String> needs = new ArrayList<>();
        List<String> lacking = right.privileges().stream()
                .filter(privilege -> !held.contains(privilege))
                .map(privilege -> MapColumns.inGrant(privilege, map))
                .toList();
        if (!lacking.isEmpty()) {
            needs.add("GRANT " + String.join(", ", lacking) + " ON " + map.table() + " TO " + TableShape.quoted(user));
        }
        if (!held.contains(SCHEMA_USAGE)) {
            needs.add("USAGE on the schema of " + map.table());
        }
        return "It needs " + String.join(" and ", needs) + " on every shard of the map. See './grid users add --help'.";
    }

    /** Returns what two shards agree on. Each shard lists exactly the tables that it should have. */
    public Grants and(Grants other) {
        Map<String, Set<String>> both = new HashMap<>(privileges);
        other.privileges.forEach((table, held) -> both.merge(table, held, Grants::common));
        Map<String, String> either = new HashMap<>(closed);
        either.putAll(other.closed);
        return new Grants(common(roles, other.roles), both, either);
    }

    private static Set<String> common(Set<String> some, Set<String> others) {
        return some.stream().filter(others::contains).collect(Collectors.toSet());
    }
}
