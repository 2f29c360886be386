package io.throughline.mapstore.statement;

import io.throughline.mapstore.table.DirectWrite;
import io.throughline.mapstore.table.RowGuard;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a direct write brings back, also where it wrote nothing.
 *
 * @param taken whether the row has taken this operation, now or when it was sent before
 * @param notBefore the row's; 0 where there is none
 * @param column the row's value now; null where there is none
 * @param attempts the operations that the row remembers, the newest first: each one's id, and when it was taken
 * @param now milliseconds since 1970, on the shard's clock
 * @param obstacle why the row would not be durable
 * @param intercepted whether the table has a trigger or a rule that can skip or change a write
 * @param leftToMembers whether the map has interceptors, so that this copy was not allowed to write
 * @param durable whether the commit is as durable as promised
 */
public record DirectReply(
        boolean taken,
        long notBefore,
        @Nullable Object column,
        List<Long> attempts,
        long now,
        Obstacle obstacle,
        boolean intercepted,
        boolean leftToMembers,
        boolean durable) {

    public DirectReply {
        attempts = List.copyOf(attempts);
    }

    /** Returns false only if this copy has written, and its row had no entry before ({@link RowGuard#rememberWhether}). */
    public boolean mayHaveHadEntry(DirectWrite write, long deadline) {
        boolean takenNow = notBefore == deadline && attempts.indexOf(write.id()) == 0;
        return !takenNow || attempts.get(1) % 2 == 0;
    }

    /** Whether the row remembers as much as it can, so that something may have been forgotten. */
    public boolean remembersAllItCan() {
        return attempts.size() == RowGuard.REMEMBERED;
    }
}
