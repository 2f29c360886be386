package io.throughline.mapstore.hazelcast.correction.index;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.impl.QueryableEntry;
import com.hazelcast.query.impl.getters.MultiResult;
import io.throughline.mapstore.row.ComparisonMatcher;
import io.throughline.mapstore.row.InvalidRowException;
import java.util.Map;

/** Stands in for one of Hazelcast's comparisons, inside one member. It is never serialized. */
public record TypedComparison(MapContainer map, String attribute, ComparisonMatcher matcher)
        implements Predicate<Object, Object> {

    @Override
    public boolean apply(Map.Entry<Object, Object> given) {
        QueryableEntry<?, ?> entry = (QueryableEntry<?, ?>) given;
        try {
            Data value = entry.getValueData();
            if (value != null && value.isJson()) {
                // After getValue(), the entry would read the byte offsets of its JSON metadata as offsets of
                // characters.
                HazelcastJsonValue document =
                        (HazelcastJsonValue) map.getMapServiceContext().toObject(value);
                return matcher.matchesDocument(document.getValue());
            }
            Object field = entry.getAttributeValue(attribute);
            if (!(field instanceof MultiResult<?> elements)) {
                return matcher.matches(field);
            }
            for (Object element : elements.getResults()) {
                if (matcher.matches(element)) {
                    return true;
                }
            }
            return false;
        } catch (InvalidRowException unfit) {
            throw TypedPredicates.refusal(
                    map.getName(),
                    "in an entry, " + unfit.fault() + ". If the column has a new type, restart the members");
        }
    }
}
