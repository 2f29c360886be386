package io.throughline.mapstore.compact;

import java.util.List;

/**
 * One version of a class that is serialized with Compact. An object's bytes hold only the schema's id.
 *
 * @param id the fingerprint that Hazelcast computes from the other components
 * @param fieldKinds for each field, the name of its constant in Hazelcast's {@code FieldKind}
 */
public record CompactSchema(long id, String typeName, List<String> fieldNames, List<String> fieldKinds) {

    public CompactSchema {
        fieldNames = List.copyOf(fieldNames);
        fieldKinds = List.copyOf(fieldKinds);
    }
}
