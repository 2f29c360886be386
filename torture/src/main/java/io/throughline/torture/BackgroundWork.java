package io.throughline.torture;

import io.throughline.torture.check.CachedQueries;
import io.throughline.torture.check.Circumstances;
import io.throughline.torture.check.Disturbances;
import io.throughline.torture.check.Finding;
import io.throughline.torture.check.HeardEvents;
import io.throughline.torture.check.IdleEntries;
import io.throughline.torture.history.MapName;
import io.throughline.torture.history.Observations;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Spans;
import io.throughline.torture.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks what members do after they have answered: the plain map's events and query caches, and idle times. Stateless. */
final class BackgroundWork {

    private BackgroundWork() {}

    static List<Finding> findings(Evidence evidence, Circumstances circumstances, Troubles troubles) {
        Observations seen = evidence.observations();
        Map<String, List<Observations.Event>> events =
                seen.events().stream().collect(Collectors.groupingBy(Observations.Event::key));
        Spans splits = splits(troubles);
        List<Finding> findings = new ArrayList<>();
        evidence.operations().stream()
                .collect(Collectors.groupingBy(Operation::key, TreeMap::new, Collectors.toList()))
                .forEach((key, history) -> {
                    Workload kind = Workload.ofKey(key);
                    if (kind.map() != MapName.PLAIN && !kind.hasMaxIdle()) {
                        return;
                    }
                    Disturbances disturbances = disturbances(troubles.of(history.get(0)), splits);
                    if (kind.hasMaxIdle()) {
                        IdleEntries.violation(history, disturbances).ifPresent(findings::add);
                    }
                    if (kind.map() != MapName.PLAIN) {
                        return;
                    }
                    HeardEvents heard = new HeardEvents(history, circumstances, disturbances);
                    List<Observations.Event> ofKey = events.getOrDefault(key, List.of());
                    heard.violation(ofKey, seen.until()).ifPresent(findings::add);
                    Judgement.stored(evidence.rows(), key).stream()
                            .findFirst()
                            .flatMap(row -> heard.lastEventViolation(ofKey, row.value(), seen.until()))
                            .ifPresent(findings::add);
                    if (kind == Workload.WATCHED) {
                        CachedQueries queries = new CachedQueries(history, circumstances, disturbances);
                        seen.caches().forEach(cache -> queries.violation(cache).ifPresent(findings::add));
                    }
                });
        return findings;
    }

    /** A client that follows the member list of a member that is on its own closes its connections to all other members. */
    private static Spans splits(Troubles troubles) {
        Spans splits = new Spans();
        troubles.harms().stream()
                .filter(harm -> harm.type() == Harm.Type.CUT || harm.type() == Harm.Type.CLOCK)
                .forEach(harm -> splits.add(harm.begun(), harm.ended()));
        return splits;
    }

    private static Disturbances disturbances(Troubles.OfKey key, Spans splits) {
        return new Disturbances(
                key.partition,
                List.of(key.ownerStruck, key.moved, key.clockShifted, splits),
                List.of(key.shardUnwell, key.shardSlow));
    }
}
