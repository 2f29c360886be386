package io.throughline.cli.transfer;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Writes entries as text. */
interface EntryWriter {

    /** What stands before the first entry; may be empty. */
    String header();

    /**
     * One entry with its line end.
     *
     * @param expiresAt null if the entry is permanent
     */
    String entry(String key, String value, @Nullable Instant expiresAt);
}
