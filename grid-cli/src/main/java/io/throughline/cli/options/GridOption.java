package io.throughline.cli.options;

import io.throughline.cli.folder.GridDirectory;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Which grid a command means; a picocli mixin. */
public final class GridOption {

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            defaultValue = "${GRID_DIR:-.grid}",
            description = "The grid's folder. Default: the environment variable GRID_DIR, or else .grid")
    private Path dir = Path.of(".grid");

    public GridDirectory directory() {
        return GridDirectory.at(dir);
    }
}
