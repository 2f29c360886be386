package io.throughline.mapstore.grants;

import io.throughline.mapstore.config.Right;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What PostgreSQL gives one user.
 *
 * @param roles the user's own role, and those whose rights it inherits
 * @param privileges those on each table, by the name or pattern that declares it in throughline.yaml
 */
public record Grants(Set<String> roles, Map<String, Set<String>> privileges) {

    /** Stands among a table's privileges if the user may use its schema. */
    public static final String SCHEMA_USAGE = "USAGE";

    /** Stands among a table's privileges if PostgreSQL hides no row from the user. Memory has the same entries for everybody. */
    public static final String ALL_ROWS = "ALL ROWS";

    public static final Grants NONE = new Grants(Set.of(), Map.of());

    public Set<String> on(String table) {
        return privileges.getOrDefault(table, Set.of());
    }

    /** Returns the rights that a table's privileges give together with the user's groups. An administrator needs none of them. */
    public Set<Right> rightsOn(String table, String memberRole) {
        Set<String> held = on(table);
        Set<Right> rights = EnumSet.noneOf(Right.class);
        if (held.contains(SCHEMA_USAGE) && held.contains(ALL_ROWS)) {
            Arrays.stream(Right.values())
                    .filter(right -> !right.privileges().isEmpty()
                            && held.containsAll(right.privileges())
                            && roles.contains(right.group().role(memberRole)))
                    .forEach(rights::add);
        }
        return rights;
    }

    /** Returns what two shards agree on. Each shard lists exactly the tables that it should have. */
    public Grants and(Grants other) {
        Map<String, Set<String>> both = new HashMap<>(privileges);
        other.privileges.forEach((table, held) -> both.merge(table, held, Grants::common));
        return new Grants(common(roles, other.roles), both);
    }

    private static Set<String> common(Set<String> some, Set<String> others) {
        return some.stream().filter(others::contains).collect(Collectors.toSet());
    }
}
