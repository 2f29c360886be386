package io.throughline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.fixture.SharedGrid;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(Grids.class)
@Tag("slow")
class TopTest {

    @Test
    @Tag("gate")
    void piped_it_is_one_table_without_anything_that_moves_a_cursor(SharedGrid grid) {
        String table = grid.launch("top").expect(ExitCode.DONE).out();

        assertThat(table)
                .contains(
                        "of 3 members ready",
                        "fallbacks to shards: ",
                        "breakers open at clients: ",
                        "member-3",
                        "shard-2",
                        "latest events")
                .doesNotContain("\u001b");
        assertThat(table.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        assertThat(grid.grid("top", "--json").expect(ExitCode.DONE).json().path("members"))
                .hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"q, 0", "\\003, 130"})
    @Tag("soak")
    void a_key_ends_it_and_the_terminal_has_its_settings_back(String key, int status, SharedGrid grid)
            throws IOException {
        assumeTrue(
                grid.shell("script --version").out().contains("util-linux"),
                "needs script of util-linux (Debian's package bsdutils) for a terminal");
        Path folder = Files.createTempDirectory(grid.newFile(""), "top");
        // The key is typed as soon as top has taken the terminal, which it does after its first table.
        Files.writeString(folder.resolve("session"), """
                trap : INT
                tty > tty; stty -g > before
                %s top
                echo $? > status; stty -g > after
                """.formatted(grid.newFile("grid")));

        Result shown = grid.byConfig().shell("""
                cd %s
                { for _ in $(seq 600); do stty -F "$(cat tty)" | grep -q -- -icanon && break; sleep 0.1; done; printf '%s'; } \\
                  | SHELL=/bin/bash timeout 90 env --default-signal=INT script -qc 'exec bash session' /dev/null
                """.formatted(folder, key));

        assertThat(shown.out()).contains("of 3 members ready");
        assertThat(folder.resolve("status")).hasContent(Integer.toString(status));
        assertThat(folder.resolve("after")).hasSameTextualContentAs(folder.resolve("before"));
    }

    @Test
    void a_members_address_is_taken_without_http(SharedGrid grid) {
        String health = GridDirectory.at(grid.directory())
                .existingState()
                .healthUrls()
                .get(0)
                .getRawAuthority();

        assertThat(grid.grid("top", "--health", health).expect(ExitCode.DONE).out())
                .contains("of 3 members ready");
    }

    @Test
    void where_nobody_answers_it_says_who_was_asked(SharedGrid grid) {
        assertThat(grid.grid("top", "--health", "http://127.0.0.1:1")
                        .expect(ExitCode.NOT_RUNNING)
                        .err())
                .contains("http://127.0.0.1:1 (Connection refused");
    }
}
