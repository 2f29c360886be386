package io.throughline.admin.users;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.UserGroup;
import io.throughline.mapstore.grants.Grants;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A role that at least one shard admits to the grid.
 *
 * @param rights those that members enforce; empty if the user cannot log in
 * @param disputed the rights that only some shards give, each with the shards that do not
 */
public record ListedUser(String name, List<UserRight> rights, Map<UserRight, List<String>> disputed) {

    /** @param shards what {@code GrantsQuery} has found on each shard */
    public static List<ListedUser> of(GridConfig config, Map<String, Map<String, Grants>> shards) {
        return shards.values().stream()
                .flatMap(users -> users.keySet().stream())
                .distinct()
                .sorted()
                .map(name -> of(config, shards, name))
                .toList();
    }

    private static ListedUser of(GridConfig config, Map<String, Map<String, Grants>> shards, String name) {
        Map<String, Grants> grants = new TreeMap<>();
        shards.forEach((shard, users) -> grants.put(shard, users.getOrDefault(name, Grants.NONE)));
        Set<UserRight> anywhere = new LinkedHashSet<>();
        grants.values().forEach(there -> anywhere.addAll(rightsOf(config, there)));
        Map<UserRight, List<String>> disputed = new LinkedHashMap<>();
        grants.forEach((shard, there) -> {
            List<UserRight> given = rightsOf(config, there);
            anywhere.stream()
                    .filter(right -> !given.contains(right) && concerns(config, right, shard))
                    .forEach(right -> disputed.computeIfAbsent(right, first -> new ArrayList<>())
                            .add(shard));
        });
        return new ListedUser(
                name,
                rightsOf(config, grants.values().stream().reduce(Grants::and).orElseThrow()),
                disputed);
    }

    private static boolean concerns(GridConfig config, UserRight right, String shard) {
        return config.maps().stream().noneMatch(map -> map.name().equals(right.map()) && !map.isOn(shard));
    }

    private static List<UserRight> rightsOf(GridConfig config, Grants grants) {
        String member = config.database().credentials().user();
        boolean administrator = grants.roles().contains(UserGroup.ADMINS.role(member));
        List<UserRight> rights = new ArrayList<>();
        Stream.of(Right.LOG_IN, Right.MONITOR, Right.ADMINISTER)
                .filter(right ->
                        administrator || grants.roles().contains(right.group().role(member)))
                .forEach(right -> rights.add(UserRight.of(right)));
        for (GridMapConfig map : config.tables()) {
            Set<Right> onMap = grants.rightsOn(map.declaredAs(), member);
            Stream.of(Right.values())
                    .filter(right -> !right.privileges().isEmpty() && (administrator || onMap.contains(right)))
                    .forEach(right -> rights.add(UserRight.on(right, map.declaredAs())));
        }
        return rights;
    }

    /** Returns a phrase for each shard that gives less than another, such as "shard-2 does not give: write kv". */
    public List<String> differences() {
        Map<String, List<String>> lacking = new TreeMap<>();
        disputed.forEach((right, shards) -> shards.forEach(shard ->
                lacking.computeIfAbsent(shard, first -> new ArrayList<>()).add(right.toString())));
        return lacking.entrySet().stream()
                .map(shard -> shard.getKey() + " does not give: " + String.join(", ", shard.getValue()))
                .toList();
    }
}
