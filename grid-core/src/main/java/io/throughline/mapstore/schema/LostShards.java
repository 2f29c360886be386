package io.throughline.mapstore.schema;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.routing.Placement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The shards that do not answer, and that the grid can do without (docs/internals/moves.md#a-lost-shard). Immutable.
 *
 * @param reasons why each does not answer, by its name
 */
public record LostShards(Map<String, String> reasons) {

    public static final LostShards NONE = new LostShards(Map.of());

    public LostShards {
        reasons = Map.copyOf(reasons);
    }

    /**
     * A source gives up its partitions before the receiver gets them. So the absent shards have none, if every shard that has some was heard.
     *
     * @param absent why a shard has not answered, by its name
     */
    static LostShards among(Map<String, String> absent, Placement newest, GridConfig file) {
        Map<String, String> lost = new TreeMap<>(absent);
        lost.keySet().removeIf(shard -> !newest.has(shard));
        return lost.keySet().stream().anyMatch(shard -> newest.uses(shard, file)) ? NONE : new LostShards(lost);
    }

    public Set<String> names() {
        return reasons.keySet();
    }

    GridConfig leaveOut(GridConfig config) {
        return config.withShards(config.shards().stream()
                .filter(shard -> !reasons.containsKey(shard.name()))
                .toList());
    }

    /** Describes each shard, with the ways out. */
    public List<String> warnings() {
        return names().stream()
                .sorted()
                .map(shard -> shard + " does not answer (" + reasons.get(shard) + "). " + advice(shard))
                .toList();
    }

    /** A restored shard knows only that these shards had no partitions at its moment. */
    List<String> refusalsAfterRestore() {
        return names().stream()
                .sorted()
                .map(shard -> "it was restored to a time when " + shard
                        + " had no partitions, and that shard does not answer ("
                        + reasons.get(shard)
                        + "). Partitions may have moved there since, and their rows here would be old."
                        + " Start it. If it is lost for good, accept the old rows with './grid shards remove " + shard
                        + "'")
                .toList();
    }

    public static String advice(String shard) {
        return "The other shards say that it has no partitions, so the grid runs without it. Start it and migrate the schema,"
                + " or run './grid shards remove " + shard + "'.";
    }
}
