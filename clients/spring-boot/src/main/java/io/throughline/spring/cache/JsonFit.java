package io.throughline.spring.cache;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a row holds all that today's class needs. Jackson gives a missing property its default, and converts a number into a
 * date or an enum, without a word. So the object that was read is written again, and compared with the row. Stateless.
 *
 * <p>The row may have more properties, so an application's older version can use the rows of its newer one. Values are not compared,
 * because a getter may compute one from the time of day.
 */
final class JsonFit {

    private JsonFit() {}

    /** Returns the place of the first difference, such as {@code .lines[].net is missing}, or null. */
    static @Nullable String misfit(JsonNode row, JsonNode today) {
        if (row.isNull() || today.isNull()) {
            return null;
        }
        if (row.getNodeType() != today.getNodeType()) {
            return " has another type";
        }
        for (Iterator<String> names = today.fieldNames(); names.hasNext(); ) {
            String name = names.next();
            if (today.get(name).isNull() && row.has(LeftOutNull.MARK + name)) {
                continue;
            }
            String misfit = row.has(name) ? misfit(row.get(name), today.get(name)) : " is missing";
            if (misfit != null) {
                return "." + name + misfit;
            }
        }
        return today.isArray() ? misfitOfElements(row, today) : null;
    }

    private static @Nullable String misfitOfElements(JsonNode row, JsonNode today) {
        if (row.size() != today.size()) {
            return " has another size";
        }
        for (int index = 0; index < today.size(); index++) {
            String misfit = misfit(row.get(index), today.get(index));
            // A hash set may come back in another order.
            if (misfit != null && !fitsAny(row, today.get(index))) {
                return "[]" + misfit;
            }
        }
        return null;
    }

    private static boolean fitsAny(JsonNode elements, JsonNode today) {
        for (JsonNode element : elements) {
            if (!element.isNull() && misfit(element, today) == null) {
                return true;
            }
        }
        return false;
    }
}
