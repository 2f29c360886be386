package io.throughline.cli.options;

import io.throughline.cli.client.Caller;
import io.throughline.cli.running.RunningGrid;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Which grid a command talks to, and as which user; a picocli mixin. */
public final class GridAccessOptions {

    @Mixin
    private RunningGridOption folder = new RunningGridOption();

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "Log in to a secure grid as this user. Default: the environment variable THROUGHLINE_USER,"
                    + " or else the folder's administrator.")
    private @Nullable String user;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "The file with that user's password. Default: the environment variable"
                    + " THROUGHLINE_PASSWORD_FILE.")
    private @Nullable Path passwordFile;

    public Caller caller() {
        return new Caller(
                user == null ? variable("THROUGHLINE_USER").orElse(null) : user,
                passwordFile == null
                        ? variable("THROUGHLINE_PASSWORD_FILE").map(Path::of).orElse(null)
                        : passwordFile);
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }

    public RunningGridOption folder() {
        return folder;
    }

    /** @throws CommandFailed if the folder describes no grid, or one that is stopped */
    public RunningGrid running() {
        return RunningGrid.of(folder.source(), caller());
    }
}
