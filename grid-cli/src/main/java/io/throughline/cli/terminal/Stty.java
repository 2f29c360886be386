package io.throughline.cli.terminal;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs {@code stty} on this process's terminal, which Java cannot ask or set by itself. Stateless. */
final class Stty {

    static final File TERMINAL = new File("/dev/tty");

    private Stty() {}

    /** Returns what it printed, or nothing if there is no terminal or it failed. */
    static Optional<String> run(String... arguments) {
        try {
            Process stty = new ProcessBuilder(Stream.concat(Stream.of("stty"), Stream.of(arguments))
                            .toList())
                    .redirectInput(TERMINAL)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String printed = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return stty.onExit().join().exitValue() == 0 ? Optional.of(printed.strip()) : Optional.empty();
        } catch (IOException noTerminal) {
            return Optional.empty();
        }
    }
}
