package io.throughline.mapstore.table;

import io.throughline.mapstore.row.InvalidRowException;
import io.throughline.mapstore.row.RowOperation;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Notes the rows that one scan must leave out, because their owners would refuse their keys. Other programs can give a user's table such a
 * key, for example one that is too long or empty. Constraints keep them out of our own tables. Thread-safe.
 */
public final class UnusableKeys {

    private final Table table;
    private long count;
    private @Nullable String first;

    public UnusableKeys(Table table) {
        this.table = table;
    }

    /** @param key is asked only for a user's table, because a member may be unable to deserialize other keys */
    public boolean leavesOut(Supplier<Object> key) {
        if (!table.config().hasUserTable()) {
            return false;
        }
        try {
            table.keyType().check(key.get());
            return false;
        } catch (InvalidRowException invalid) {
            note(RowOperation.shown(table.keyType().print(key.get())) + ": " + invalid.fault());
            return true;
        }
    }

    private synchronized void note(String row) {
        if (count++ == 0) {
            first = row;
        }
    }

    /** Returns what follows "has left out" in a message, if any row was. */
    public synchronized Optional<String> report() {
        String rows = count == 1
                ? "the row of " + table.name() + " with the key "
                : count + " rows of " + table.name() + ", such as the one with the key ";
        return Optional.ofNullable(first).map(row -> rows + row + ". Change or delete such rows with SQL.");
    }
}
