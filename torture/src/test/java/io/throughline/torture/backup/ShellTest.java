package io.throughline.torture.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.localpostgres.account.Account;
import io.throughline.localpostgres.folder.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A test can delete its folder only after everything that writes there has ended. */
class ShellTest {

    private final Path folder = TemporaryFolder.create("shell-");
    private final Shell shell = new Shell(folder, "/usr/bin");

    @AfterEach
    void removeFolder() {
        Tree.delete(folder);
    }

    /** The loop and its children inherit the lock, so it is free only when none of them is left. */
    @Test
    void a_background_loop_is_killed_with_all_that_it_starts() throws IOException {
        Account.current().own(folder);
        shell.asServer("""
                exec 9> lock; flock 9
                for _ in {1..300}; do sleep 30 & done &> /dev/null &
                """, Map.of());

        Shell.killAllIn(folder);

        assertThat(shell.asServer("flock --wait 10 lock echo free || echo held", Map.of()))
                .isEqualTo("free\n");
    }
}
