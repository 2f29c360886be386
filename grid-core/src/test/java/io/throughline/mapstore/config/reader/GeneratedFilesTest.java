package io.throughline.mapstore.config.reader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The files that are generated from {@link Keys} are up to date. With {@code -Dgenerate}, this test writes them. */
class GeneratedFilesTest {

    @Test
    void the_json_schema_is_up_to_date() throws IOException {
        assertHolds(Path.of("../config/throughline.schema.json"), GeneratedFiles.schema());
    }

    @Test
    void the_keys_of_the_python_client_are_up_to_date() throws IOException {
        assertHolds(Path.of("../clients/python/throughline/declared_keys.py"), GeneratedFiles.python());
    }

    @Test
    void the_tables_of_the_manual_are_up_to_date_and_have_every_key() throws IOException {
        Path page = Path.of("../docs/reference/configuration.md");
        String manual = GeneratedFiles.manual(Files.readString(page));

        assertHolds(page, manual);
        assertThat(GeneratedFiles.byPath().entrySet())
                .filteredOn(key -> GeneratedFiles.hasRow(key.getKey(), key.getValue()))
                .filteredOn(key -> !manual.contains("\n| `" + key.getKey().replace("*", "NAME")))
                .as("keys without a row; name their block in the comment above a table of %s", page)
                .isEmpty();
    }

    private static void assertHolds(Path file, String generated) throws IOException {
        if (System.getProperty("generate") != null) {
            Files.writeString(file, generated);
        }
        assertThat(Files.readString(file))
                .withFailMessage(
                        "%s does not say what Keys.java declares. Make your change in Keys.java, and then run%n"
                                + "mvn -pl grid-core -am -Dtest=GeneratedFilesTest -Dsurefire.failIfNoSpecifiedTests=false -Dgenerate test",
                        file)
                .isEqualTo(generated);
    }
}
