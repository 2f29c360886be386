package io.throughline.examples;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.example.shop.Shop;
import io.throughline.cli.GridMain;
import io.throughline.localmembers.JavaCommand;
import io.throughline.localpostgres.handmade.HandMadeServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands in the README of the example existing-table, and compares what they print with what it shows. */
@Tag("soak")
class ExistingTableTest {

    private static final Path EXAMPLES = Path.of("..").toAbsolutePath().normalize();
    private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

    /** A block of commands, and the block of their output if one follows. */
    private static final Pattern STEP = Pattern.compile("(?s)```sh\n(.*?)```\n(?:\n```text\n(.*?)```)?");

    /** Another test's grid may have the usual port, so the programs are given the address of this one. */
    private static final String MEMBER = "\"$(grep -o '127.0.0.1:[0-9]*' .grid/grid.json | head -1)\"";

    private final HandMadeServer server = HandMadeServer.start();
    private final Path folder;

    ExistingTableTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void the_readmes_commands_print_what_it_shows() throws Exception {
        assumeTrue(!run("command -v psql || true").isEmpty(), "install the package postgresql-client");
        Files.createSymbolicLink(folder.resolve("examples"), EXAMPLES);
        // The environment is kept, so that only the first run needs a package index.
        Path venv = Files.createDirectories(Path.of("target", "venv").toAbsolutePath());
        String readme =
                Files.readString(EXAMPLES.resolve("existing-table/README.md")).replace(".venv", "'" + venv + "'");
        int cleanUp = readme.indexOf("## Clean up");

        follow(readme.substring(0, cleanUp));

        assertThat(server.one("shop", "SELECT count(*) FROM customers")).isEqualTo("10000");
        assertThat(server.one(
                        "shop", "SELECT array_agg(id ORDER BY id) FROM customers WHERE newsletter OR city = 'Lisbon'"))
                .isEqualTo("{17,18}");
        assertThat(server.one("shop", "SELECT count(*) FROM pg_trigger WHERE tgname LIKE 'throughline%'"))
                .isEqualTo("3");
        // A session may keep its statistics to itself until it ends.
        run("./grid down");
        await().until(() -> server.one(
                        "shop",
                        "SELECT idx_scan >= 2 FROM pg_stat_user_indexes WHERE indexrelname = 'customers_email_key'")
                .equals("t"));

        follow(readme.substring(cleanUp));

        assertThat(server.one("SELECT count(*) FROM pg_roles WHERE rolname LIKE 'throughline%'"))
                .isEqualTo("0");
    }

    @AfterEach
    void stopTheGridAndTheServer() throws Exception {
        try (server) {
            run("[ ! -e .grid/grid.json ] || ./grid destroy --yes");
        }
    }

    private void follow(String page) throws IOException, InterruptedException {
        Matcher step = STEP.matcher(page);
        while (step.find()) {
            String printed = run(adapted(step.group(1)));
            if (step.group(2) != null) {
                assertThat(printed).matches(pattern(step.group(2)));
            }
        }
    }

    /** The test has fewer rows and members than a reader, and uses the classes that this build has already compiled. */
    private static String adapted(String commands) {
        return commands.replace("customers.sql", "customers.sql -v rows=10000")
                .replace("./grid up", "./grid up --yes --members 1")
                .replaceAll("(?m)^mvn .*", "")
                .replace("java -jar examples/existing-table/target/shop.jar", java(Shop.class) + " " + MEMBER)
                .replaceAll("\\w+\\.py", "$0 " + Matcher.quoteReplacement(MEMBER));
    }

    private static String java(Class<?> main) {
        return JavaCommand.of(List.of(QUICK_START, "-XX:+UseSerialGC"), List.of(), main, List.of()).stream()
                .map(word -> "'" + word + "'")
                .collect(Collectors.joining(" "));
    }

    /** An ellipsis stands for any text within its line. */
    private static String pattern(String shown) {
        return Stream.of(shown.split("…")).map(Pattern::quote).collect(Collectors.joining(".*"));
    }

    /** Returns what the commands have printed to standard output. The test fails if one of them fails. */
    private String run(String commands) throws IOException, InterruptedException {
        File out = folder.resolve("out").toFile();
        File err = folder.resolve("err").toFile();
        ProcessBuilder shell = new ProcessBuilder("bash", "-ec", commands.replace("./grid", java(GridMain.class)))
                .directory(folder.toFile())
                .redirectOutput(out)
                .redirectError(err);
        // A developer's own settings must not lead these commands to another grid or database.
        shell.environment().keySet().removeIf(name -> name.matches("(GRID_|THROUGHLINE_|HZCLIENT_|PG).*"));
        shell.environment()
                .putAll(Map.of(
                        "SERVER",
                        "postgresql://postgres@" + server.address(),
                        "PGPASSWORD",
                        server.password(),
                        "PSQLRC",
                        "/dev/null",
                        "GRID_JVM_OPTIONS",
                        QUICK_START));
        Process process = shell.start();
        process.getOutputStream().close();
        if (!process.waitFor(10, TimeUnit.MINUTES)) {
            process.destroyForcibly().waitFor();
        }
        String printed = Files.readString(out.toPath());
        assertThat(process.exitValue())
                .as("the exit code of%n%s%nwhich printed%n%s%s", commands, printed, Files.readString(err.toPath()))
                .isZero();
        return printed;
    }
}
