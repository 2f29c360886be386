package io.throughline.mapstore.hazelcast.correction.index;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapStoreWrapper;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.impl.predicates.AbstractPredicate;
import com.hazelcast.query.impl.predicates.BetweenPredicate;
import com.hazelcast.query.impl.predicates.EqualPredicate;
import com.hazelcast.query.impl.predicates.GreaterLessPredicate;
import com.hazelcast.query.impl.predicates.InPredicate;
import com.hazelcast.query.impl.predicates.NotEqualPredicate;
import com.hazelcast.query.impl.predicates.NotPredicate;
import com.hazelcast.query.impl.predicates.PredicateUtils;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.row.Comparison;
import io.throughline.mapstore.row.Comparison.Judge;
import io.throughline.mapstore.row.Comparison.Operator;
import io.throughline.mapstore.row.ComparisonMatcher;
import io.throughline.mapstore.row.InvalidRowException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes the predicates on a user's table compare by the types of its columns. Hazelcast sees only a document, so it would compare times as
 * texts and decimals as doubles.
 *
 * <p>Each place that applies a predicate calls {@link #typed} first: a scan of rows, a query of memory, an entry processor, a listener's
 * filter and a transaction. Only Hazelcast's own predicates travel between members.
 *
 * <p>A member does not know the order of every type. Before a scan, {@link #listed} lets PostgreSQL find the matching values of such a
 * column, and the comparison becomes one with their texts. Everywhere else a range is refused, and equality is that of the texts. Immutable.
 */
@SuppressWarnings({"rawtypes", "unchecked"}) // Hazelcast's query classes use raw types.
public record TypedPredicates(MapContainer map, List<Column> columns) {

    /** As the first argument of an {@code in}, it marks the others as listed by PostgreSQL, whose texts cannot have a NUL. */
    private static final String LISTED = "\0listed";

    private static final Pattern SELECTORS = Pattern.compile("(\\[(any|\\d{1,9})])++$");

    private static final Set<Class<?>> COMPARISONS = Set.of(
            EqualPredicate.class,
            NotEqualPredicate.class,
            InPredicate.class,
            GreaterLessPredicate.class,
            BetweenPredicate.class);

    /** @param map any map of this member */
    public static TypedPredicates of(MapContainer map) {
        MapStoreWrapper store = map.getMapStoreContext().getMapStoreWrapper();
        return new TypedPredicates(
                map,
                store != null && store.getImpl() instanceof StoreArguments.Source ours
                        ? ours.typedColumns()
                        : List.of());
    }

    /** Returns the given first step of an operation, or one that refuses its predicate. */
    public static Step<?> before(Step<?> first, State state) {
        try {
            if (state.getPredicate() != null) {
                state.setPredicate(of(state.getRecordStore().getMapContainer()).typed(state.getPredicate()));
            }
            return first;
        } catch (RuntimeException refusal) {
            return RoutedStep.step(
                    ignored -> {
                        throw refusal;
                    },
                    null);
        }
    }

    /**
     * Returns the predicate to apply on this member.
     *
     * @throws HazelcastException if a comparison cannot be made by its column's type
     */
    public <K, V> Predicate<K, V> typed(Predicate<K, V> predicate) {
        return replace(predicate, Set.of(Judge.MEMBER, Judge.POSTGRES), (attribute, comparison) -> {
            try {
                return new TypedComparison(map, attribute, new ComparisonMatcher(comparison));
            } catch (InvalidRowException unfit) {
                throw refusal(map.getName(), unfit.fault());
            }
        });
    }

    /** Returns a predicate that any member can apply without PostgreSQL. */
    public Predicate listed(Predicate predicate, Function<Comparison, List<String>> matchingTexts) {
        return replace(predicate, Set.of(Judge.POSTGRES), (attribute, comparison) -> {
            List<@Nullable String> texts = new ArrayList<>();
            texts.add(LISTED);
            texts.addAll(matchingTexts.apply(comparison));
            if (comparison.orNull()) {
                texts.add(null);
            }
            return new InPredicate(attribute, texts.toArray(new Comparable[0]));
        });
    }

    static HazelcastException refusal(String map, String fault) {
        return new HazelcastException(
                new RefusedException(ErrorCode.VALUE_TYPE, "predicate on map '" + map + "': " + fault + ".", null)
                        .getMessage());
    }

    private Predicate replace(
            Predicate predicate, Set<Judge> judges, BiFunction<String, Comparison, Predicate> replacement) {
        if (columns.isEmpty()) {
            return predicate;
        }
        return PredicateTrees.replaceLeaves(predicate, leaf -> {
            if (!COMPARISONS.contains(leaf.getClass())) {
                return leaf;
            }
            String attribute = PredicateTrees.attributeOf((AbstractPredicate) leaf);
            Comparison comparison = comparisonOf(attribute, leaf);
            if (comparison == null || !judges.contains(judgeOf(comparison, leaf))) {
                return leaf;
            }
            Predicate replaced = replacement.apply(attribute, comparison);
            return leaf instanceof NotEqualPredicate ? new NotPredicate(replaced) : replaced;
        });
    }

    /** For Hazelcast, no whole number equals a {@code BigDecimal} or a {@code BigInteger}. */
    private static Judge judgeOf(Comparison comparison, Predicate leaf) {
        boolean big = Arrays.stream(argumentsOf(leaf))
                .anyMatch(argument -> argument instanceof BigDecimal || argument instanceof BigInteger);
        return big && comparison.column().kind().isWhole() ? Judge.MEMBER : comparison.judge();
    }

    /** Returns null if the attribute is neither a column nor an element of one. The user's own extractor comes before a column. */
    private @Nullable Comparison comparisonOf(String attribute, Predicate leaf) {
        String field = SELECTORS.matcher(attribute).replaceFirst("");
        List<String> selectors = Arrays.stream(
                        attribute.substring(field.length()).split("[\\[\\]]+"))
                .skip(1)
                .toList();
        Column column = columns.stream()
                .filter(each -> each.field().equals(field) && (each.array() || selectors.isEmpty()))
                .findFirst()
                .orElse(null);
        if (column == null
                || map.getMapConfig().getAttributeConfigs().stream()
                        .anyMatch(custom -> custom.getName().equals(field))) {
            return null;
        }
        List<Comparable> given = Arrays.asList(argumentsOf(leaf));
        boolean listed = leaf instanceof InPredicate && given.indexOf(LISTED) == 0;
        List<String> arguments = given.stream()
                .skip(listed ? 1 : 0)
                .filter(argument -> !PredicateUtils.isNull(argument))
                .map(Comparison::textOf)
                .toList();
        Operator operator = listed ? Operator.LISTED : operatorOf(leaf);
        boolean orNull = given.stream().anyMatch(PredicateUtils::isNull);
        if (orNull && !listed && operator != Operator.IN) {
            throw refusal(
                    map.getName(), "a bound of '" + attribute + "' is null. Compare with null by equal or notEqual");
        }
        return new Comparison(column, selectors, operator, arguments, orNull);
    }

    private static Comparable[] argumentsOf(Predicate leaf) {
        if (leaf instanceof InPredicate in) {
            return in.getValues();
        } else if (leaf instanceof BetweenPredicate between) {
            return new Comparable[] {between.getFrom(), between.getTo()};
        } else if (leaf instanceof GreaterLessPredicate bound) {
            return new Comparable[] {bound.getFrom() == null ? bound.getTo() : bound.getFrom()};
        }
        EqualPredicate equal = (EqualPredicate) (leaf instanceof NotEqualPredicate not ? not.negate() : leaf);
        return new Comparable[] {equal.getFrom()};
    }

    private static Operator operatorOf(Predicate leaf) {
        if (!(leaf instanceof GreaterLessPredicate bound)) {
            return leaf instanceof BetweenPredicate ? Operator.BETWEEN : Operator.IN;
        }
        if (bound.getFrom() == null) {
            return bound.isToInclusive() ? Operator.AT_MOST : Operator.LESS;
        }
        return bound.isFromInclusive() ? Operator.AT_LEAST : Operator.GREATER;
    }
}
