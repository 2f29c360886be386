package io.throughline.cli.movein;

import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.hazelcast.probe.SchemaSearch;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.InvalidRowException;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.ObjectDescription;
import io.throughline.mapstore.row.PlainObjects;
import io.throughline.mapstore.table.RowDigest;
import io.throughline.mapstore.table.Table;
import java.util.HashSet;
import java.util.Set;

/** An entry of the source that the grid's map can hold, with the row that it would become and the schemas that it needs. */
record Candidate(SourceMap.Entry entry, Key key, RowDigest row, Set<CompactSchema> schemas) {

    /** @throws IllegalArgumentException with the reason and the way out, if the map would change the entry or lose its times */
    static Candidate of(SourceMap.Entry entry, EntryEnd end, Table table, SchemaSearch search) {
        if ((end.maxIdleMillis() > 0 || end.expiresAt() != null) && !table.has(Table.Trait.ROW_ENDS)) {
            throw new IllegalArgumentException("the map would lose the entry's "
                    + (end.maxIdleMillis() > 0 ? "max-idle time" : "time to live") + ". "
                    + table.config().wayToExpiry() + " Or make the entries permanent with --ignore-expiry");
        }
        try {
            Key key = table.keyType()
                    .check(convert("key", entry.key(), table.keyType().javaType()));
            Object value = convert("value", entry.value(), table.valueType().javaType());
            table.check(key, value);
            Set<CompactSchema> schemas = new HashSet<>();
            if (table.config().isSerialized()) {
                schemas.addAll(schemasOf(entry.key(), search));
                schemas.addAll(schemasOf(entry.value(), search));
            }
            return new Candidate(entry, key, RowDigest.of(table.valueType(), value, end), schemas);
        } catch (InvalidRowException e) {
            throw new IllegalArgumentException(e.fault(), e);
        }
    }

    private static Object convert(String part, Serialized object, Class<?> wanted) {
        return PlainObjects.withoutLoss(object, wanted)
                .orElseThrow(() -> new IllegalArgumentException(
                        "the %1$s is %2$s, and this map's %1$ss are %3$s. It needs %1$s-format: any"
                                .formatted(part, ObjectDescription.kind(object), wanted.getSimpleName())));
    }

    private static Set<CompactSchema> schemasOf(Serialized object, SchemaSearch search) {
        Set<CompactSchema> found = search.in(object);
        object.compactSchema().ifPresent(id -> {
            if (found.stream().noneMatch(schema -> schema.id() == id)) {
                throw new IllegalArgumentException("the source lacks the Compact schema " + id
                        + ", or is older than Hazelcast 5.2." + " Let the application put this entry into the grid");
            }
        });
        return found;
    }
}
