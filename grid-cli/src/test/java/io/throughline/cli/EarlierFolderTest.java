package io.throughline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.InProcess;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.earlier.EarlierRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Today's {@code ./grid up} starts the folder that an earlier release has left, with its data folders, passwords and certificates. */
@ExtendWith(Grids.class)
@ResourceLock(Grids.OWN)
@Tag("slow")
class EarlierFolderTest {

    private static final String SETTINGS = """
            # --- From here on it is yours.
            maps:
              kv: {value-format: text}
              codes: {value-format: text, entry-ttl: row}
            """;

    private final GridDirectory directory = GridDirectory.at(Grids.newFolder());
    private final Launcher today;

    EarlierFolderTest(Launcher today) {
        this.today = today;
    }

    @AfterEach
    void destroy() {
        today.destroy(directory.path());
    }

    @Test
    void a_secure_folder_of_0_6_0_keeps_its_entries_their_times_its_users_and_its_authority(@TempDir Path temporary)
            throws IOException, InterruptedException {
        Launcher earlier = Launcher.install(
                temporary.resolve("installed"),
                EarlierRelease.VERSION_0_6_0.checkOut(temporary.resolve("checkout")),
                EarlierRelease.VERSION_0_6_0.classPath());
        Path password = Files.writeString(
                Files.createTempFile(temporary, "shop", ".password"),
                UUID.randomUUID().toString());
        Files.createDirectories(directory.config());
        Files.writeString(directory.throughlineYaml(), SETTINGS);
        launch(earlier, "up --detach --secure --members 1 --shards 1");
        launch(earlier, "users add shop --write kv --password-file " + password);
        launch(earlier, "put kv greeting hello");
        launch(earlier, "put codes lasting 1234 --ttl 48h");
        JsonNode lasting = launch(earlier, "get codes lasting --json").json();
        launch(earlier, "down");
        String authority = Files.readString(directory.config().resolve("tls/ca.pem"));

        launch(today, "up --detach");

        assertThat(lasting.hasNonNull("expiresAt")).isTrue();
        assertThat(grid("get codes lasting --json").expect(ExitCode.DONE).json())
                .isEqualTo(lasting);
        String asShop = " --user shop --password-file " + password;
        assertThat(grid("get kv greeting" + asShop).expect(ExitCode.DONE).out()).contains("hello");
        grid("put kv greeting today" + asShop).expect(ExitCode.DONE);
        assertThat(grid("get codes lasting" + asShop).err()).contains("ACCESS_DENIED");
        assertThat(directory.config().resolve("tls/ca.pem")).hasContent(authority);
        grid("audit").expect(ExitCode.DONE);
    }

    private Result launch(Launcher launcher, String command) {
        return launcher.run(arguments(command)).expect(ExitCode.DONE);
    }

    private Result grid(String command) {
        return InProcess.grid(arguments(command));
    }

    private String[] arguments(String command) {
        return (command + " --dir " + directory).split(" ");
    }
}
