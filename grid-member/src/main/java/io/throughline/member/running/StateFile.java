package io.throughline.member.running;

import io.throughline.mapstore.json.Json;
import io.throughline.tls.issuing.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * The content of {@code --state-file}, which tells the program that started this member where to reach it.
 *
 * @param member {@code host:port} of the member, empty until it has joined
 * @param health the base URL of health and metrics
 */
record StateFile(String name, long pid, String member, String health) {

    /** Replaces the file atomically, so that a reader never sees half of it. */
    void write(Path file) {
        try {
            WholeFile.replace(file, Json.MAPPER.writeValueAsString(this));
        } catch (IOException e) {
            throw new UncheckedIOException("can't write the state file " + file, e);
        }
    }
}
