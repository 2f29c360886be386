package io.throughline.admin.drift;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import io.throughline.mapstore.schema.SchemaCheck;
import io.throughline.mapstore.schema.ShardSessions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What {@code doctor} says about shards that have drifted apart. It compares each shard with the first, using the members' role. */
public final class DriftCheck {

    private static final String SUBJECT = "shards";
    private static final String CHECK = "drift";

    private DriftCheck() {}

    /** @param earlier what the other checks have found. A broken table or right has its own remedy, which a second one would only obscure. */
    public static List<Finding> findings(GridConfig config, List<Finding> earlier) {
        if (config.shards().size() < 2) {
            return List.of();
        }
        if (earlier.stream()
                .anyMatch(finding -> finding.level() == Level.BREAKS_PROMISE
                        && Set.of("answer", "primary", "tables", "rights", "grid")
                                .contains(finding.check()))) {
            return notLookedAt("the shards' other faults come first");
        }
        try (ShardSessions sessions =
                SchemaCheck.connector(config, Duration.ZERO).open(config.shards())) {
            Set<String> subjects = new HashSet<>();
            sessions.onEach("reading the catalog", ShardDescription::subjects)
                    .values()
                    .forEach(subjects::addAll);
            return compare(config.shardNames().stream()
                    .map(shard -> sessions.on(
                            shard, "reading the catalog", member -> ShardDescription.read(shard, member, subjects)))
                    .toList());
        } catch (StartRefusedException failure) {
            return notLookedAt(String.valueOf(failure.getMessage())
                    .replaceFirst("^.*\\n\\s*", "")
                    .replaceAll("\\s+", " "));
        }
    }

    private static List<Finding> compare(List<ShardDescription> shards) {
        List<Finding> findings = new ArrayList<>();
        ShardDescription first = shards.get(0);
        for (ShardDescription other : shards.subList(1, shards.size())) {
            Drift forth = Drift.of(first, other);
            Drift drift = forth.isEmpty() ? Drift.of(other, first) : forth;
            if (!drift.isEmpty()) {
                findings.add(new Finding(Level.WARNING, SUBJECT, CHECK, drift.report()));
            }
        }
        return findings.isEmpty()
                ? List.of(
                        new Finding(
                                Level.FINE,
                                SUBJECT,
                                CHECK,
                                "the maps' tables have the same columns, constraints, triggers, indexes and rights on all shards"))
                : findings;
    }

    private static List<Finding> notLookedAt(String reason) {
        return List.of(new Finding(Level.FINE, SUBJECT, CHECK, "not looked at: " + reason)
                .withoutCheckOf("differences between the shards"));
    }
}
