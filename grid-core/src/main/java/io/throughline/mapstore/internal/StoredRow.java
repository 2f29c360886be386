package io.throughline.mapstore.internal;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A key's row, as its shard's primary has it.
 *
 * @param removed whether the key was deleted or has expired
 * @param bytes of the value
 * @param writtenAt null in a user's table
 * @param value its beginning, bytes in Base64; empty unless it was asked for
 */
public record StoredRow(
        boolean removed, long bytes, @Nullable Instant writtenAt, String value) {}
