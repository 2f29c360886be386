package io.throughline.cli.command.up;

import io.throughline.admin.GridUsers;
import io.throughline.cli.folder.FolderLock;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.local.TableAddition;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.member.init.GridSetup;
import io.throughline.member.init.PostgresUrl;
import io.throughline.member.init.SecureFolder;
import io.throughline.tls.issuing.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** {@code up --secure} on a grid that exists. The start itself sets up the servers that {@code up} runs. */
record SecureDialogue(GridDirectory directory, PostgresOptions options, Screen screen) {

    /** @return false if the user has not agreed, in which case nothing was changed */
    boolean run() {
        SecureFolder folder = SecureFolder.at(directory.config());
        try {
            if (FolderLock.holder(directory).isPresent()) {
                throw new CommandFailed(
                        ExitCode.BUSY,
                        "The grid in " + directory
                                + " is running, and --secure applies only to a start. Nothing was changed. './grid secure' secures it without an outage, or confirms that it is secure. You can also run './grid down' first.");
            }
            if (!Files.exists(directory.postgresUrls()) || (folder.mode() != null && folder.hasAdministrator())) {
                return true;
            }
            FolderLock lock = FolderLock.take(directory);
            try (lock) {
                return setUp(folder);
            }
        } catch (GridConfigException | StartRefusedException e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    private boolean setUp(SecureFolder folder) {
        List<PostgresUrl> urls = options.urlsOf(directory, new TableAddition(directory, List.of()).rememberedUrls());
        screen.printRaw("Changes to " + urls.get(0) + " and its grid:");
        GridUsers.describeSetUp(RunningGrid.read(directory.throughlineYaml()))
                .forEach(change -> screen.printRaw("  - " + change));
        screen.printRaw("  - Require TLS and a login from every client.");
        if (!options.agreed(screen)) {
            return false;
        }
        GridSetup setup = new GridSetup(
                directory.config(),
                urls.stream().map(url -> options.withPassword(url, screen)).toList());
        String before = read(folder.throughlineYaml());
        // The server must be verified before it gets the administrator's password.
        folder.setMode(Mode.REQUIRE);
        try {
            setup.setUpUsers().forEach(screen::sayRaw);
        } catch (RuntimeException failure) {
            WholeFile.write(folder.throughlineYaml(), before);
            throw failure;
        }
        return true;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new GridConfigException(file + " cannot be edited (" + e + "). It must be readable, and in UTF-8", e);
        }
    }
}
