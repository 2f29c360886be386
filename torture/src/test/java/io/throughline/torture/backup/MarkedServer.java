package io.throughline.torture.backup;

import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.localpostgres.folder.Tree;
import io.throughline.localpostgres.internal.PortClaims;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** One server with a backup, on which the steps of moments.sh run. */
final class MarkedServer implements AutoCloseable {

    private static final int FIRST_PORT = 24_750;

    private final Path programs = Shell.debianPrograms();
    private final Path folder = TemporaryFolder.create("moments-");
    private final Shell shell = new Shell(folder, programs.toString());
    private final PortClaims claims = new PortClaims();
    private final List<Integer> ports = claims.take(2, List.of(), FIRST_PORT);

    void create() throws IOException {
        shell.install();
        Files.writeString(
                folder.resolve("moments.sh"), Files.readString(Path.of("src/test/resources/backup/moments.sh")));
        run("create");
    }

    Path folder() {
        return folder;
    }

    String run(String steps) throws IOException {
        return shell.asServer(
                ". ./moments.sh\n" + steps,
                Map.of(
                        "PGPORT",
                        ports.get(0).toString(),
                        "COPY_PORT",
                        ports.get(1).toString()));
    }

    @Override
    public void close() {
        Shell.killAllIn(folder);
        Tree.delete(folder);
        claims.close();
    }
}
