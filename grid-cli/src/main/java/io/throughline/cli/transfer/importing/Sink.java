package io.throughline.cli.transfer.importing;

import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.row.Lifetime;
import java.util.concurrent.CompletionStage;

/** Where imported entries go. */
@FunctionalInterface
interface Sink {

    /** May also throw what the stage would end with. */
    CompletionStage<?> write(Object key, Object value);

    /** Writes an entry that expires. */
    default CompletionStage<?> write(Object key, Object value, Lifetime lifetime) {
        throw new UnsupportedOperationException("this sink takes no time to live");
    }

    /** Returns when the schema is stored. It throws what the stage of a write would end with. */
    default void register(CompactSchema schema) {
        throw new UnsupportedOperationException("this sink takes no Compact schemas");
    }
}
