package io.throughline.admin.drift;

import io.throughline.admin.drift.ShardObject.Kind;
import io.throughline.admin.drift.ShardObject.Weight;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a target shard would treat keys differently from a model shard, and the SQL that makes it like the model. It does no I/O. Immutable.
 *
 * <p>A script is offered only if it removes every difference. No script drops a column, a user's table, a function or a role.
 */
public final class Drift {

    private final ShardDescription model;
    private final ShardDescription target;

    /** In the order of making. */
    private final List<Difference> differences;

    private Drift(ShardDescription model, ShardDescription target, Set<Weight> mustBeEqual) {
        this.model = model;
        this.target = target;
        this.differences = find(model.objects(), target.objects(), mustBeEqual).stream()
                .sorted(Comparator.comparing(Difference::object, ShardObject.ORDER_OF_MAKING))
                .toList();
    }

    public static Drift of(ShardDescription model, ShardDescription target) {
        return new Drift(model, target, Set.of(Weight.SAME));
    }

    static Drift withTuning(ShardDescription model, ShardDescription target) {
        return new Drift(model, target, Set.of(Weight.SAME, Weight.TUNING));
    }

    private static List<Difference> find(
            Map<String, ShardObject> model, Map<String, ShardObject> target, Set<Weight> mustBeEqual) {
        Map<String, ShardObject> kept = new HashMap<>(target);
        Map<String, Difference> differences = new HashMap<>();
        // An index that has to give up its name may have been the twin of another one, so the search repeats.
        for (int before = -1; before != kept.size(); ) {
            before = kept.size();
            for (ShardObject wanted : model.values()) {
                ShardObject found = target.get(wanted.name());
                boolean counts = mustBeEqual.contains(wanted.weight())
                        || wanted.weight() == Weight.NEEDED
                        || (found != null && mustBeEqual.contains(found.weight()))
                        || onlyIn(model, target, wanted.parent());
                if (counts && !hasTwin(wanted, kept)) {
                    differences.put(wanted.name(), new Difference(wanted, found));
                    kept.remove(wanted.name());
                }
            }
        }
        for (ShardObject found : kept.values()) {
            if (mustBeEqual.contains(found.weight())
                    && !onlyIn(target, model, found.parent())
                    && !hasTwin(found, model)) {
                differences.put(found.name(), new Difference(null, found));
            }
        }
        return List.copyOf(differences.values());
    }

    private static boolean onlyIn(Map<String, ShardObject> one, Map<String, ShardObject> other, String name) {
        return one.containsKey(name) && !other.containsKey(name);
    }

    private static boolean hasTwin(ShardObject object, Map<String, ShardObject> others) {
        ShardObject namesake = others.get(object.name());
        return (namesake != null && object.behavesLike(namesake))
                || (object.kind().mayHaveAnotherName()
                        && others.values().stream().anyMatch(object::behavesLike));
    }

    public boolean isEmpty() {
        return differences.isEmpty();
    }

    List<Difference> differences() {
        return differences;
    }

    boolean hasScript() {
        return differences.stream().allMatch(Difference::hasStatements);
    }

    /** Returns the statements of a drift that {@link #hasScript}, for one transaction. */
    List<String> statements() {
        List<String> removals = new ArrayList<>();
        List<Difference> made = new ArrayList<>(differences);
        differences.forEach(difference -> removals.add(0, Objects.requireNonNull(difference.removal())));
        // A REVOKE also takes the right from single columns, and from the roles that it was passed on to.
        Set<String> revokedOn = differences.stream()
                .filter(difference ->
                        difference.found() != null && difference.object().kind() == Kind.GRANT)
                .map(difference -> difference.object().parent())
                .collect(Collectors.toSet());
        model.objects().values().stream()
                .filter(object -> object.kind() == Kind.GRANT && revokedOn.contains(object.parent()))
                .forEach(grant -> made.add(new Difference(grant, null)));
        made.sort(Comparator.comparing(Difference::object, ShardObject.ORDER_OF_MAKING));
        // Writers queue up behind a statement that waits for its lock. A function's text may name a table that is made
        // later.
        return Stream.of(
                        Stream.of("SET LOCAL lock_timeout = '2s'", "SET LOCAL check_function_bodies = off"),
                        removals.stream(),
                        made.stream().map(difference -> difference.reminder() + difference.making()))
                .flatMap(statements -> statements)
                .filter(statement -> !statement.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns a heading and one line for each difference. The parts of a missing object are not listed. */
    public String summary() {
        return differences.stream()
                .filter(difference -> !difference.hasStatements()
                        || !onlyIn(
                                model.objects(),
                                target.objects(),
                                difference.object().parent()))
                .map(difference -> "\n    " + difference.sentence(target.shard())
                        + (difference.hasStatements() ? "" : " (by hand)"))
                .collect(Collectors.joining(
                        "", target.shard() + " would treat keys differently from " + model.shard() + ":", ""));
    }

    /** Returns the summary with its remedies. The SQL is not indented, because that would change the text of functions. */
    public String report() {
        StringBuilder report = new StringBuilder(summary());
        report.append(
                hasScript()
                        ? "\n  To" + remedy()
                        : "\n  Correct what is marked (by hand) yourself. The next check then prints the SQL for the rest.");
        if (differences.stream().anyMatch(Difference::targetMayBeRight)) {
            Drift back = of(/* model= */ target, /* target= */ model);
            if (!back.isEmpty() && back.hasScript()) {
                report.append("\n  Or, to").append(back.remedy());
            }
        }
        return report + "\n  See docs/operations/shards.md.";
    }

    private String remedy() {
        return " make " + target.shard() + " like " + model.shard() + ", run this on " + target.shard()
                + " as its administrator:\nBEGIN;\n" + String.join(";\n", statements()) + ";\nCOMMIT;";
    }
}
