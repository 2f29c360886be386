package io.throughline.localpostgres.replication;

import io.throughline.localpostgres.binaries.ProgramResult;
import java.nio.file.Path;
import java.util.List;

/** Makes many new files last through a loss of power, with one call where forcing each would take seconds. */
final class Disk {

    private Disk() {}

    static void force(Path folder) {
        ProgramResult.of(List.of("/bin/sh", "-c", "sync -f \"$0\" || sync", folder.toString()), Path.of("/"));
    }
}
