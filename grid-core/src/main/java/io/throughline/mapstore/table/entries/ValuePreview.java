package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.row.ObjectDescription;
import io.throughline.mapstore.row.ValueType;
import java.util.Base64;

/** The beginning of a row's value, for a person to read. It is fetched without moving the whole value. */
record ValuePreview(ValueType type, int characters) {

    /** Room for the header of a serialized value, and for the name of its class. */
    private static final int HEADER_BYTES = 100;

    /** Returns an expression of the type text. */
    String sql(String column) {
        // Four characters of Base64 hold three bytes, which is enough for most characters of UTF-8.
        return characters == 0
                ? "''"
                : type.column().beginning(column, type.isSerialized() ? 4 * (characters + HEADER_BYTES) : characters);
    }

    /**
     * @param fetched the result of {@link #sql}
     * @param bytes the size of the whole column
     */
    String text(String fetched, long bytes) {
        if (!type.isSerialized() || fetched.isEmpty()) {
            return fetched;
        }
        byte[] head = Base64.getDecoder().decode(fetched);
        return ObjectDescription.ofColumn(head, head.length == bytes, characters);
    }
}
