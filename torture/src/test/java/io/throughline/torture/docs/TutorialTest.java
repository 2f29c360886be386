package io.throughline.torture.docs;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.torture.docs.Page.Block;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Follows docs/start/tutorial.md, and compares what its commands print with what the page shows. Before the tutorial cleans up, the examples of
 * docs/guides/resilient-map.md and docs/guides/sql.md run on its grid.
 */
@Tag("soak")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class TutorialTest {

    private static final String CLEAN_UP = "Clean up";

    private final Page tutorial = new Page(Path.of("../docs/start/tutorial.md"));
    private final Terminal terminal = new Terminal();

    TutorialTest() throws IOException {}

    @BeforeAll
    void requirePrograms() {
        assumeTrue(terminal.has("psql") && terminal.has("jq"), "install the packages postgresql-client and jq");
    }

    @AfterAll
    void close() throws IOException {
        terminal.close();
    }

    @Test
    @Order(1)
    void the_tutorials_commands_print_what_it_shows() throws IOException {
        for (String heading : tutorial.headings()) {
            if (!heading.equals(CLEAN_UP)) {
                follow(tutorial.section(heading));
            }
        }
    }

    @Test
    @Order(2)
    void the_example_of_the_resilient_map_prints_what_its_page_shows() throws IOException {
        Page page = new Page(Path.of("../docs/guides/resilient-map.md"));
        // Another test's grid may have the usual port.
        String member = terminal.run("./grid status --json | jq -j '.members[0].address'");

        follow(page.section("An example").stream()
                .map(block -> new Block(block.language(), block.text().replace("127.0.0.1:5701", member)))
                .toList());

        assertThat(terminal.run("./grid get kv a")).isEqualTo("1\n");
        assertThat(page.unread()).isEmpty();
    }

    @Test
    @Order(3)
    void the_statements_of_the_sql_guide_do_what_it_says() throws IOException {
        Page page = new Page(Path.of("../docs/guides/sql.md"));
        // "hello" is in partition 270 and "session/1" in partition 68. Both are on shard-1.
        terminal.run("""
                ./grid put documents hello '{"name": "Ada"}'
                ./grid put kv hello world""");
        List<String> finding = page.blocksOf("Finding the shard");
        assertThat(terminal.run(finding.get(0))).contains("\"partition\": 270", "\"shard\": \"shard-1\"");
        String port = terminal.run("./grid status --json | jq -j '.shards[0].primary | split(\":\")[1]'");
        terminal.run("unset PGHOST PGPORT PGUSER PGPASSWORD PGDATABASE");
        Psql psql = new Psql(terminal, finding.get(1).replace("PORT", port));

        List<String> reading = page.blocksOf("Reading rows", "sql");
        assertThat(psql.run(reading.get(0))).isEqualTo("world\n1\nhello\n");
        assertThat(psql.run(reading.get(1) + "SET ROLE reporting; SELECT value FROM kv.living WHERE key = 'hello';"))
                .isEqualTo("world\n");

        List<String> changing = page.blocksOf("Changing rows", "sql");
        assertThat(changing).hasSize(3);
        psql.run(changing.get(0));
        awaitValue("hello", "there");

        String insert = changing.get(1).replace("PARTITION", "270");
        psql.run(insert);
        awaitValue("hello", "world");
        psql.run(insert.replace("'hello', 270", "'session/1', 68"));
        awaitValue("session/1", "world");

        psql.run(changing.get(2));
        awaitValue("session/1", "");
        assertThat(psql.run("SELECT value IS NULL FROM kv.entries WHERE key = 'session/1';"))
                .isEqualTo("t\n");
        terminal.run("./grid audit --map kv");

        // A row with the wrong partition.
        psql.run("DELETE FROM kv.entries WHERE key = 'hello';" + changing.get(1).replace("PARTITION", "0"));
        assertThat(terminal.run("! ./grid audit --map kv")).contains("hello", "partition");
        assertThat(page.unread()).isEmpty();
    }

    @Test
    @Order(4)
    void the_tutorial_leaves_nothing_behind() throws IOException {
        terminal.run("rm -f Example.java");

        follow(tutorial.section(CLEAN_UP));

        assertThat(terminal.run("ls -A").lines()).containsExactly("grid", "target");
    }

    /** Saves each program, runs each shell block, and compares a text block with the output of the shell block before it. */
    private void follow(List<Block> blocks) throws IOException {
        String printed = "";
        for (Block block : blocks) {
            switch (block.language()) {
                case "java" -> terminal.save(className(block.text()) + ".java", block.text());
                case "sh" -> printed = terminal.run(block.text());
                case "text" -> assertThat(normalized(printed)).matches(pattern(block.text()));
                default -> throw new AssertionError("The test cannot follow a block of " + block.language());
            }
        }
    }

    private static String className(String program) {
        return program.replaceFirst("(?s).*?public class (\\w+).*", "$1");
    }

    /** An ellipsis on a line of its own stands for any number of lines, and one inside a line for any text in that line. */
    private static String pattern(String shown) {
        return normalized(shown)
                .lines()
                .map(line -> line.equals("…") ? "(?s:.*)" : Pattern.quote(line).replace("…", "\\E.*\\Q") + "\n")
                .collect(Collectors.joining());
    }

    /** A grid takes other ports when the usual ones are in use, and its tables then have other widths. */
    private static String normalized(String output) {
        return output.replaceAll("127\\.0\\.0\\.1:\\d+", "127.0.0.1:PORT")
                .replaceAll(" +", " ")
                .replace(" \n", "\n")
                .replaceFirst("\n+$", "\n");
    }

    /** A change in SQL shows once the entry has left memory. An empty value stands for an absent key. */
    private void awaitValue(String key, String value) {
        await().untilAsserted(() -> assertThat(
                        terminal.run("./grid get kv " + key + " || [ $? = 1 ]").strip())
                .isEqualTo(value));
    }

    /** The page's own psql command, with statements on its standard input. */
    private record Psql(Terminal terminal, String command) {

        String run(String statements) {
            return terminal.run(command.strip() + " -Atq -v ON_ERROR_STOP=1 << 'SQL'\n" + statements + "\nSQL");
        }
    }
}
