package io.throughline.cli.command.entries;

import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.row.KeySpelling;
import io.throughline.mapstore.table.Table;

/** What the commands that take a key say about its spelling. */
final class KeyHint {

    static final String HELP =
            "In a map with key-format: any, a key is a string unless it begins with long:, integer:, uuid:"
                    + " or bytes:, as in long:17. A key of several columns lists them in order, as in 17,2.";

    private KeyHint() {}

    /** Says so if the key was taken for a string although it looks like a number or a UUID. */
    static void say(Screen screen, Table table, String key) {
        KeySpelling.hint(table.keyType(), key).ifPresent(hint -> screen.sayRaw(hint + "."));
    }
}
