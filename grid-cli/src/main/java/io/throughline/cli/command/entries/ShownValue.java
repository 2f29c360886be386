package io.throughline.cli.command.entries;

import io.throughline.mapstore.hazelcast.node.RawEntries;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.ObjectDescription;
import io.throughline.mapstore.row.PlainObjects;
import io.throughline.mapstore.row.ValueType;
import java.io.IOException;
import java.util.Optional;

/**
 * A value in the forms in which {@code get} gives it out. An application's object is never deserialized for this.
 *
 * @param printed the exact text that {@code put} takes
 * @param text for a person
 * @param remark what {@code text} leaves out, or empty
 */
record ShownValue(Serialized value, String printed, String text, String remark) {

    /** @param members are asked for the schemas of a Compact object */
    static ShownValue of(Serialized value, ValueType format, RawEntries members) {
        Optional<Object> plain = format.isSerialized() ? Optional.empty() : PlainObjects.deserialize(value);
        String printed = plain.map(object -> ValueType.ofValue(object).print(object))
                .orElseGet(() -> ValueType.ofValue(value).print(value));
        if (plain.isPresent() || ObjectDescription.readable(value).isPresent()) {
            return new ShownValue(value, printed, printed, "");
        }
        String remark = "--out FILE writes the value's bytes to a file, and --json prints them as Base64.";
        try {
            Optional<String> fields = members.compactFields(value);
            if (fields.isPresent()) {
                return new ShownValue(value, printed, fields.get(), "");
            }
        } catch (IOException e) {
            remark = "Its fields cannot be read (" + e.getMessage() + "). " + remark;
        }
        return new ShownValue(
                value, printed, "(" + ObjectDescription.kind(value) + ", " + value.bytes().length + " bytes)", remark);
    }

    /** Returns the content of a string, a JSON document or a byte array, and Hazelcast's bytes of any other object. */
    byte[] fileContent() {
        return PlainObjects.deserialize(value)
                .filter(plain -> ValueType.ofValue(plain).javaType().isInstance(plain))
                .map(plain -> ValueType.ofValue(plain).toBytes(plain))
                .orElseGet(value::bytes);
    }
}
