package io.throughline.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.cli.GridMain;
import io.throughline.cli.fixture.Result;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

class HintsTest {

    private static final CommandLine COMMANDS = GridMain.commandLine();
    private static final String HINT = "Run './grid down'.";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    --dir    | './grid down' and './grid logs up'.   | 'grid down --dir g' and 'grid logs up --dir g'.
    --dir    | Run './grid shards drain a'.          | Run 'grid shards drain a --dir g'.
    --dir    | Run './grid users setup'              | Run 'grid users setup --dir g'
    --dir    | "  ./grid put kv a b && ./grid top"   | "  grid put kv a b --dir g && grid top --dir g"
    --dir    | "  ./grid get m '[1, 2]'    # or"     | "  grid get m '[1, 2]' --dir g    # or"
    --dir    | './grid up --heap'                    | 'grid up --dir g --heap'
    --dir    | './grid up --secure'                  | 'grid up --secure --dir g'
    --dir    | './grid size', './grid up --help'     | 'grid size', 'grid up --help'
    --dir    | './grid secure --config c'            | 'grid secure --config c'
    --dir    | an old ./grid up runs: './grid down'  | an old grid up runs: 'grid down --dir g'
    --dir    | ./grid is empty, as is ../grid up     | ./grid is empty, as is ../grid up
    --config | './grid status' or './grid up'        | 'grid status --config g' or 'grid up'
    """)
    void a_hint_gets_the_folder_if_its_command_takes_one(String option, String written, String shown) {
        assertThat(new Invocation(COMMANDS, "grid", option, "g").retype(written))
                .isEqualTo(shown);
    }

    @Test
    void a_command_that_finds_no_grid_repeats_the_name_and_the_folder() {
        assertThat(run(GridMain.commandLine(), "get", "kv", "a", "--dir", "no $grid")
                        .err())
                .contains("'bin/grid up --dir no\\ \\$grid'")
                .hasLineCount(1);
    }

    @Test
    void the_examples_of_the_help_have_the_name() {
        assertThat(run(GridMain.commandLine(), "put", "--help").out())
                .contains("bin/grid put")
                .doesNotContain("./grid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "put", "remove", "where", "audit", "import", "export", "logs", "a-later-command"})
    void an_entry_that_looks_like_a_hint_stays_as_it_is(String name) {
        Result result = run(printing(name, HINT), name, "--dir", "g");

        assertThat(result.out().lines()).containsExactly(HINT);
        assertThat(result.err().lines())
                .containsExactly(
                        HINT, "To run a command that is named above, type bin/grid for ./grid and add --dir g");
    }

    @Test
    void json_stays_as_it_is() {
        Result result = run(printing("status", HINT), "status", "--json");

        assertThat(result.out().lines()).containsExactly(HINT);
        assertThat(result.err().lines()).containsExactly("Run 'bin/grid down'.");
    }

    @Test
    void a_key_in_an_error_that_is_passed_on_stays_as_it_is() {
        assertThat(run(printing("shards", HINT + " It failed for key './grid down'."), "shards")
                        .out()
                        .lines())
                .containsExactly("Run 'bin/grid down'. It failed for key './grid down'.");
    }

    /** Returns a program with a command that prints the text to both streams. */
    private static CommandLine printing(String name, String text) {
        CommandLine root = new CommandLine(CommandSpec.create()).addSubcommand("down", CommandSpec.create());
        Callable<Integer> command = () -> {
            Screen.of(root).printRaw(text);
            Screen.of(root).sayRaw(text);
            return 0;
        };
        return root.addSubcommand(
                name,
                CommandSpec.wrapWithoutInspection(command)
                        .addOption(OptionSpec.builder("--dir").type(Path.class).build())
                        .addOption(OptionSpec.builder("--json").build()));
    }

    private static Result run(CommandLine root, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status =
                new Hints("bin/grid").run(root.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)), arguments);
        return new Result(status, out.toString(), err.toString());
    }
}
