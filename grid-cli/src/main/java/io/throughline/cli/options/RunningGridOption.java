package io.throughline.cli.options;

import io.throughline.cli.source.GridSource;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Which grid a command talks to, whoever started it; a picocli mixin. */
public final class RunningGridOption {

    private static final Path USUAL = Path.of(".grid");

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The folder of a grid that './grid up' made. Default: the environment variable"
                    + " GRID_DIR, or else .grid")
    private @Nullable Path dir;

    @Option(
            names = "--config",
            paramLabel = "DIR",
            description = "The folder with hazelcast.yaml and throughline.yaml that 'grid-member init' made."
                    + " Default: the environment variable THROUGHLINE_CONFIG, if neither GRID_DIR nor .grid"
                    + " exists.")
    private @Nullable Path config;

    /** @throws CommandFailed if the folder describes no grid */
    public GridSource source() {
        if (dir != null && config != null) {
            throw new CommandFailed(ExitCode.USAGE, "--dir and --config each name a grid. Give one of them.");
        }
        return config == null ? sourceWithoutConfig() : GridSource.in(config, System.getenv());
    }

    /** For {@code load}, whose {@code --config} may also name a file. */
    public GridSource sourceWithoutConfig() {
        return GridSource.in(dir == null ? defaultFolder() : dir, System.getenv());
    }

    /** What {@code --config} names, if it is given. */
    public Optional<Path> config() {
        return Optional.ofNullable(config);
    }

    /** THROUGHLINE_CONFIG comes last, so that a script which relies on GRID_DIR or .grid never reaches another grid. */
    private static Path defaultFolder() {
        String gridDir = System.getenv("GRID_DIR");
        if (gridDir != null) {
            return Path.of(gridDir);
        }
        String memberConfig = System.getenv().getOrDefault("THROUGHLINE_CONFIG", "");
        return memberConfig.isEmpty() || Files.exists(USUAL) ? USUAL : Path.of(memberConfig);
    }
}
