package io.throughline.mapstore.row;

import io.throughline.mapstore.row.Comparison.Judge;
import io.throughline.mapstore.row.Comparison.Operator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes a {@link Comparison} on a member, by the type of its column. Immutable. */
public final class ComparisonMatcher {

    private final Comparison comparison;
    private final List<ColumnOrder> arguments = new ArrayList<>();

    /** @throws InvalidRowException if an argument does not fit the column, or only PostgreSQL can compare its type */
    public ComparisonMatcher(Comparison comparison) throws InvalidRowException {
        this.comparison = comparison;
        String field = "the field " + RowOperation.shown(comparison.column().field());
        if (comparison.comparesWholeArray() && !comparison.arguments().isEmpty()) {
            throw RowDocuments.invalid(field + " is an array. Compare its elements, with [any] or [0] after its name");
        }
        if (comparison.judge() == Judge.POSTGRES && comparison.operator() != Operator.IN) {
            throw RowDocuments.invalid(
                    field + " has the type " + comparison.column().type().name()
                            + ", for which only PostgreSQL can make this comparison. Query the rows with whole-map-calls: stored, or compare the"
                            + " text with like or regex");
        }
        for (String argument : comparison.arguments()) {
            arguments.add(orderOf(argument));
        }
        if (comparison.operator() != Operator.BETWEEN) {
            Collections.sort(arguments);
        }
    }

    public Comparison comparison() {
        return comparison;
    }

    private ColumnOrder orderOf(String text) throws InvalidRowException {
        return comparison.operator() == Operator.LISTED
                ? ColumnOrder.ofText(text)
                : ColumnOrder.of(comparison.column(), text);
    }

    /** Reads the field by itself, because Hazelcast would round a decimal to a double. */
    public boolean matchesDocument(String document) throws InvalidRowException {
        return matchesPart(JsonPart.fieldOf(document, comparison.column().field()), comparison.selectors());
    }

    private boolean matchesPart(@Nullable JsonPart part, List<String> selectors) throws InvalidRowException {
        if (part == null || part.isNull()) {
            return comparison.orNull();
        }
        if (!part.isArray() || comparison.selectors().isEmpty()) {
            return matches(part.text());
        }
        // As ANY in SQL, this looks into all dimensions that no index has chosen from.
        List<JsonPart> elements = part.elements();
        List<String> further = selectors.stream().skip(1).toList();
        if (!selectors.isEmpty() && !selectors.get(0).equals("any")) {
            int index = Integer.parseInt(selectors.get(0));
            return matchesPart(index < elements.size() ? elements.get(index) : null, further);
        }
        for (JsonPart element : elements) {
            if (matchesPart(element, further)) {
                return true;
            }
        }
        return false;
    }

    /** @param value one field or element */
    public boolean matches(@Nullable Object value) throws InvalidRowException {
        if (value == null || arguments.isEmpty()) {
            return value == null && comparison.orNull();
        }
        ColumnOrder held = orderOf(Comparison.textOf(value));
        int toFirst = held.compareTo(arguments.get(0));
        return switch (comparison.operator()) {
            case IN, LISTED -> Collections.binarySearch(arguments, held) >= 0;
            case LESS -> toFirst < 0;
            case AT_MOST -> toFirst <= 0;
            case GREATER -> toFirst > 0;
            case AT_LEAST -> toFirst >= 0;
            case BETWEEN -> toFirst >= 0 && held.compareTo(arguments.get(1)) <= 0;
        };
    }
}
