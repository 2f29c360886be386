package io.throughline.mapstore.table;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A key's row on one server.
 *
 * @param removed whether the row is a tombstone
 * @param bytes the size of the value
 * @param writtenAt null in a user's table, where {@code partition} is {@link ScannedRow#NO_PARTITION}
 * @param value the beginning of the printed value
 * @param expiresAt null if the entry is permanent
 * @param expired whether that time has passed on this server's clock, so that the key is absent although its row has a value
 * @param maxIdleMillis 0 for none, and negative until a member has given the row the times of its map
 */
public record RowSummary(
        int partition,
        boolean removed,
        long bytes,
        @Nullable Instant writtenAt,
        String value,
        @Nullable Instant expiresAt,
        boolean expired,
        long maxIdleMillis) {}
