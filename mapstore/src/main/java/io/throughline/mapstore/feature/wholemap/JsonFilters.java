package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.config.MapConfig;
import com.hazelcast.core.TypeConverter;
import com.hazelcast.query.PartitionPredicate;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.impl.Numbers;
import com.hazelcast.query.impl.TypeConverters;
import com.hazelcast.query.impl.predicates.AndPredicate;
import com.hazelcast.query.impl.predicates.BetweenPredicate;
import com.hazelcast.query.impl.predicates.EqualPredicate;
import com.hazelcast.query.impl.predicates.GreaterLessPredicate;
import com.hazelcast.query.impl.predicates.InPredicate;
import com.hazelcast.query.impl.predicates.OrPredicate;
import com.hazelcast.query.impl.predicates.PagingPredicateImpl;
import com.hazelcast.query.impl.predicates.RangePredicate;
import io.throughline.mapstore.hazelcast.correction.index.PredicateTrees;
import io.throughline.mapstore.hazelcast.correction.index.TypedComparison;
import io.throughline.mapstore.table.ComparisonSql;
import io.throughline.mapstore.table.JsonFilter;
import io.throughline.mapstore.table.JsonFilter.Interval;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Translates a predicate into a filter that lets through every JSON document that the predicate accepts. Whatever is not understood lets
 * everything through.
 *
 * <p>Hazelcast converts a predicate's argument to the type that the attribute has in the document ({@code AbstractPredicate.convert},
 * 5.7.0). So {@code equal("a", 1)} accepts {@code 1}, {@code 1.0}, {@code "1"} and {@code true}. The filter therefore has the argument in
 * each type to which Hazelcast's own converters can bring it.
 */
public final class JsonFilters {

    /** Names with dots between them. Brackets select from arrays, and {@code this} and {@code __key} are not parts of the document. */
    private static final Pattern PATH = Pattern.compile("(?!this$|__key)[^.\\[\\]]++(\\.[^.\\[\\]]++)*+");

    private final MapConfig map;

    private JsonFilters(MapConfig map) {
        this.map = map;
    }

    /** @param map the settings that name the map's custom attributes */
    public static JsonFilter of(@Nullable Predicate<?, ?> predicate, MapConfig map) {
        return new JsonFilters(map).translate(predicate);
    }

    /** Classes are compared exactly, because a user's subclass may accept other entries. */
    private JsonFilter translate(@Nullable Predicate<?, ?> given) {
        Object predicate = given == null ? null : PredicateTrees.unwrapped(given);
        Class<?> type = predicate == null ? Void.class : predicate.getClass();
        if (predicate instanceof PartitionPredicate<?, ?> partition) {
            return translate(partition.getTarget());
        } else if (predicate instanceof PagingPredicateImpl<?, ?> paging && type == PagingPredicateImpl.class) {
            return translate(paging.getPredicate());
        } else if (predicate instanceof TypedComparison typed) {
            return new ComparisonSql(typed.matcher().comparison());
        } else if (predicate instanceof AndPredicate and) {
            return JsonFilter.allOf(translateEach(and.getPredicates()));
        } else if (predicate instanceof OrPredicate or) {
            return JsonFilter.anyOf(translateEach(or.getPredicates()));
        } else if (predicate instanceof EqualPredicate equal && type == EqualPredicate.class) {
            return oneOf(equal.getAttribute(), equal.getFrom());
        } else if (predicate instanceof InPredicate in && type == InPredicate.class) {
            return oneOf(PredicateTrees.attributeOf(in), in.getValues());
        } else if (predicate instanceof RangePredicate range
                && (type == GreaterLessPredicate.class || type == BetweenPredicate.class)) {
            return JsonFilter.allOf(List.of(
                    bound(range.getAttribute(), range.getFrom(), true),
                    bound(range.getAttribute(), range.getTo(), false)));
        }
        return JsonFilter.NONE;
    }

    private List<JsonFilter> translateEach(Predicate<?, ?>[] predicates) {
        return Arrays.stream(predicates).map(this::translate).toList();
    }

    private JsonFilter oneOf(String attribute, Comparable<?>... arguments) {
        if (!isInDocument(attribute) || !Arrays.stream(arguments).allMatch(JsonFilters::isPlain)) {
            return JsonFilter.NONE;
        }
        Set<String> strings = new HashSet<>();
        Set<Boolean> booleans = new HashSet<>();
        List<Interval> numbers = new ArrayList<>();
        for (Comparable<?> argument : arguments) {
            strings.add(argument.toString());
            convert(TypeConverters.BOOLEAN_CONVERTER, argument).ifPresent(value -> booleans.add((Boolean) value));
            asNumber(argument).ifPresent(numbers::add);
        }
        return new JsonFilter.OneOf(path(attribute), strings, booleans, numbers);
    }

    /** Java sorts strings by UTF-16. That agrees with the order of code points if one of the two has no character from U+D800 on. */
    private JsonFilter bound(String attribute, @Nullable Comparable<?> argument, boolean lower) {
        if (argument == null
                || !isInDocument(attribute)
                || !isPlain(argument)
                || argument.toString().chars().anyMatch(unit -> unit >= Character.MIN_SURROGATE)) {
            return JsonFilter.NONE;
        }
        Interval numbers = asNumber(argument)
                .map(near -> lower
                        ? new Interval(near.from(), Double.POSITIVE_INFINITY)
                        : new Interval(Double.NEGATIVE_INFINITY, near.to()))
                .orElse(null);
        return lower
                ? new JsonFilter.Range(path(attribute), argument.toString(), null, numbers)
                : new JsonFilter.Range(path(attribute), "", argument.toString(), numbers);
    }

    /** An attribute that the map's settings define comes from the user's extractor. */
    private boolean isInDocument(@Nullable String attribute) {
        return attribute != null
                && PATH.matcher(attribute).matches()
                && map.getAttributeConfigs().stream().noneMatch(custom -> attribute.equals(custom.getName()));
    }

    private static List<String> path(String attribute) {
        return List.of(attribute.split("\\."));
    }

    /** Null also matches a missing attribute. PostgreSQL's text can hold neither a NUL nor half of a surrogate pair. */
    private static boolean isPlain(@Nullable Object argument) {
        if (argument instanceof String string) {
            return string.codePoints()
                    .noneMatch(point -> point == 0 || Character.getType(point) == Character.SURROGATE);
        }
        return argument instanceof Boolean
                || argument instanceof UUID
                || (argument != null
                        && (Numbers.isLongRepresentable(argument.getClass())
                                || Numbers.isDoubleRepresentable(argument.getClass())));
    }

    /**
     * Hazelcast rounds a document's number to a double, and PostgreSQL compares it exactly. So the interval reaches to the neighbouring
     * doubles. The converter for longs accepts all that the one for doubles does, and gives the same number.
     */
    private static Optional<Interval> asNumber(Comparable<?> argument) {
        return convert(TypeConverters.LONG_CONVERTER, argument)
                .map(number -> ((Number) number).doubleValue())
                .map(number -> number.isNaN()
                        ? new Interval(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY)
                        : new Interval(Math.nextDown(number), Math.nextUp(number)));
    }

    /** If the argument cannot be converted, the predicate accepts no document whose attribute has that type. */
    private static Optional<Object> convert(TypeConverter converter, Comparable<?> argument) {
        try {
            return Optional.of(converter.convert(argument));
        } catch (IllegalArgumentException notConvertible) {
            return Optional.empty();
        }
    }
}
