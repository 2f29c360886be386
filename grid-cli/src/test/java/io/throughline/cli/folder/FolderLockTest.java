package io.throughline.cli.folder;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.localmembers.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderLockTest {

    private static final long OWN_PID = ProcessHandle.current().pid();

    @TempDir
    private Path folder = Path.of("");

    @Test
    void whoever_asks_for_a_held_folder_in_the_same_jvm_does_not_free_it_for_other_processes()
            throws IOException, InterruptedException {
        GridDirectory directory = GridDirectory.at(folder);
        try (FolderLock held = FolderLock.take(directory)) {
            assertThatThrownBy(() -> FolderLock.take(directory))
                    .isInstanceOf(CommandFailed.class)
                    .hasMessageContaining("pid " + OWN_PID);
            assertThat(FolderLock.holder(directory)).hasValue(OWN_PID);
            assertThat(isHeldForOthers(directory)).as("%s", held).isTrue();
        }
        assertThat(FolderLock.holder(directory)).isEmpty();
    }

    /** With the system's locks of POSIX, which are Java's; flock(1) has others. */
    private static boolean isHeldForOthers(GridDirectory directory) throws IOException, InterruptedException {
        Process other = new ProcessBuilder(
                        JavaCommand.of(List.of(), List.of(), Other.class, List.of(directory.toString())))
                .inheritIO()
                .start();
        assertThat(other.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return other.exitValue() == Other.HELD;
    }

    /** Another process, which looks whether the folder is held. */
    static final class Other {

        private static final int HELD = 42;

        private Other() {}

        public static void main(String[] arguments) {
            System.exit(
                    FolderLock.holder(GridDirectory.at(Path.of(arguments[0]))).isPresent() ? HELD : 0);
        }
    }
}
