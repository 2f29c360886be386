package io.throughline.cli.audit;

import io.throughline.cli.audit.SecondLooks.Seen;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells what was found, and what to do about it. */
final class Findings {

    /** A delete leaves its key out of memory, so this is none. */
    private static final String ONLY_COPY =
            "it has no row, so memory may hold the only copy, and --repair leaves it: get the key now,"
                    + " as the entry expires, and put it again. './grid status' names members that write to no shard";

    private final Consumer<String> evict;
    private final boolean repair;
    private final Set<String> unawaited;

    /**
     * @param evict throws a key's entry out of the members' memory
     * @param repair whether to do it
     * @param unawaited the standbys whose replay could not be waited for
     */
    Findings(Consumer<String> evict, boolean repair, Set<String> unawaited) {
        this.evict = evict;
        this.repair = repair;
        this.unawaited = unawaited;
    }

    /** Real ones. What is repaired is so after this. */
    List<Difference> different(SecondLooks.Verdicts outcome) {
        return all(seen(outcome), suspect -> lasting(suspect, false), this::advice);
    }

    List<Difference> undecided(SecondLooks.Verdicts outcome) {
        List<Difference> changing = all(
                outcome.undecided(),
                Suspect::open,
                (aspect, one) -> "it changed at every look, or is under way: audit again");
        List<Difference> perhapsLate = all(
                seen(outcome),
                suspect -> lasting(suspect, true),
                (aspect, one) -> aspect.node()
                        + " does not tell how far it has replayed, so it may only be behind: audit again");
        return Stream.concat(changing.stream(), perhapsLate.stream()).toList();
    }

    private static List<Seen> seen(SecondLooks.Verdicts outcome) {
        return Stream.concat(outcome.different().stream(), outcome.undecided().stream())
                .toList();
    }

    private Set<Aspect> lasting(Suspect suspect, boolean onUnawaited) {
        return suspect.lasting().stream()
                .filter(aspect -> unawaited.contains(aspect.node()) == onUnawaited)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private interface Advice {
        String on(Aspect aspect, Seen seen);
    }

    private static List<Difference> all(List<Seen> seen, Function<Suspect, Set<Aspect>> which, Advice advice) {
        List<Difference> differences = new ArrayList<>();
        for (Seen one : seen) {
            which.apply(one.suspect())
                    .forEach(aspect -> differences.add(difference(one, aspect, advice.on(aspect, one))));
        }
        differences.sort(Comparator.comparingInt(Difference::partition)
                .thenComparing(Difference::key)
                .thenComparing(Difference::kind));
        return differences;
    }

    private static Difference difference(Seen seen, Aspect aspect, String advice) {
        KeyLook look = seen.look();
        Map<String, String> standbys = new LinkedHashMap<>();
        look.standbys().forEach((node, row) -> standbys.put(node, row.toString()));
        return new Difference(
                aspect.kind().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                aspect.node(),
                aspect.kind().meaning(),
                seen.suspect().shard(),
                look.partition(),
                look.after().partition(),
                seen.suspect().key(),
                look.memory().toString(),
                look.after().toString(),
                standbys,
                seen.suspect().observed(aspect),
                advice);
    }

    private String advice(Aspect aspect, Seen seen) {
        return switch (aspect.kind()) {
            case MEMORY -> seen.look().after().present() ? stale(seen.suspect().key()) : ONLY_COPY;
            case STANDBY, STANDBY_AHEAD ->
                "can't be repaired from here: clone " + aspect.node() + " anew from its primary";
            case PARTITION -> "put the key again through the grid: its row then names its partition";
            case SHARD ->
                "it was written past the grid, and no get reads it: keep its value if it is the later one, then delete it"
                        + " there with SQL";
        };
    }

    private String stale(String key) {
        if (!repair) {
            return "--repair evicts the entry; the row is the truth";
        }
        evict.accept(key);
        return "evicted: the next get reads the row";
    }
}
