package io.throughline.commands;

import static io.throughline.commands.GeneratedPage.header;
import static io.throughline.commands.GeneratedPage.row;
import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.PatchStatus.Kind;
import io.throughline.mapstore.config.Patch;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the manual's lists of patches from {@link Patch}. */
class GeneratedPatchesTest {

    private final GeneratedPage page = new GeneratedPage("reference/patches.md");

    @Test
    void the_page_lists_every_speed_up() throws IOException {
        String rows = Patch.of(Kind.SPEED_UP).stream()
                .map(patch -> row(name(patch), patch.purpose()))
                .collect(joining());

        page.assertHolds(Kind.SPEED_UP.name(), header("patch", "purpose") + rows);
    }

    @Test
    void the_page_says_what_a_stock_member_lacks() throws IOException {
        String rows = Stream.of(Patch.values())
                .filter(Patch::isLackedByStockMembers)
                .map(patch -> row(name(patch), patch.withoutIt()))
                .collect(joining());

        page.assertHolds("stock", header("patch", "without it") + rows);
    }

    private static String name(Patch patch) {
        return "`" + patch.key() + "`";
    }
}
