package io.throughline.localmembers;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs a command in a new session, so that Ctrl-C reaches only its parent, which can then stop its children in order. */
public final class OwnSession {

    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private OwnSession() {}

    /** Returns the command unchanged if the system has no {@code setsid}. */
    public static List<String> of(List<String> command) {
        return Files.isExecutable(SETSID)
                ? Stream.concat(Stream.of(SETSID.toString()), command.stream()).toList()
                : List.copyOf(command);
    }
}
