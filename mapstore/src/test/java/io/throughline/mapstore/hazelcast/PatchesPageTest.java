package io.throughline.mapstore.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.PatchStatus.Kind;
import io.throughline.mapstore.config.Patch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Holds the tables of docs/guides/stock-member.md to the list of patches. The failure's message has the table as it should be. */
class PatchesPageTest {

    @Test
    void the_page_lists_every_patch_as_the_code_does() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "guides", "stock-member.md"));
        for (Kind kind : Kind.values()) {
            String table = "\n\n| name | purpose | without it | missing on |\n| --- | --- | --- | --- |\n"
                    + Patch.of(kind).stream().map(PatchesPageTest::row).collect(Collectors.joining())
                    + "\n";
            assertThat(page.contains(table))
                    .as("docs/guides/stock-member.md has this table:%s", table)
                    .isTrue();
        }
    }

    private static String row(Patch patch) {
        String missingOn = switch (patch.lackedBy()) {
            case NONE -> "neither";
            case STOCK -> "stock members";
            case ENTERPRISE -> "Enterprise";
            case BOTH -> "both";
        };
        return "| `" + patch.key() + "` | " + patch.purpose() + " | " + patch.withoutIt() + " | " + missingOn + " |\n";
    }
}
