package io.throughline.localpostgres.binaries;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The exit code of a short-lived program, and what it wrote to standard output and standard error. */
public record ProgramResult(int exitCode, String output) {

    private static final int NOT_STARTED = 127;

    public static ProgramResult of(List<String> command, Path folder) {
        try {
            Process started = Environment.clean(new ProcessBuilder(command))
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            started.getOutputStream().close();
            try (InputStream said = started.getInputStream()) {
                String output = new String(said.readAllBytes(), StandardCharsets.UTF_8);
                return new ProgramResult(started.waitFor(), output);
            }
        } catch (IOException failure) {
            return new ProgramResult(NOT_STARTED, String.valueOf(failure.getMessage()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new ProgramResult(NOT_STARTED, "interrupted");
        }
    }
}
