package io.throughline.localmembers;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where a running member can be reached, read from the JSON file that its option {@code --state-file} names.
 *
 * @param member {@code host:port} of the member, empty until it has joined
 * @param health the base URL of health and metrics
 */
public record MemberState(String name, long pid, String member, String health) {

    static final ObjectMapper JSON = new ObjectMapper();

    /** Empty while no member has written it. */
    public static Optional<MemberState> read(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(JSON.readValue(file.toFile(), MemberState.class));
        } catch (IOException e) {
            throw new UncheckedIOException("can't read the state file " + file, e);
        }
    }
}
