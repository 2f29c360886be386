package io.throughline.mapstore.table.user;

import io.throughline.mapstore.config.TableShape.KeyPart;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import java.util.List;
import java.util.function.Function;

/**
 * Refuses a write from whose fields PostgreSQL generates another key than the write's own. Otherwise a put would move its row to that key,
 * or insert it there. It adds nothing to the writes of a table without a generated key column.
 *
 * <p>The key is known only after the write, because defaults and triggers come first. One statement notes the fault in a setting, and the
 * next one raises the error, because DO takes no parameters. The rollback also resets the setting.
 */
record GeneratedKeys(UserLayout layout, UserStatements statements) {

    private static final String NOTE = "set_config('throughline.other_key', 'true', true)";

    private static final String REFUSE = """
            DO $$ BEGIN IF current_setting('throughline.other_key', true) = 'true' THEN RAISE check_violation USING MESSAGE =
                'a key column is generated, and the value does not generate this key. Put fields that do, or change the key with SQL';
            END IF; END $$""";

    private boolean exist() {
        return layout.shape().keyParts().stream().anyMatch(KeyPart::generated);
    }

    /** @param condition that under which the row of {@code batch.key} was put */
    Sql checkPuts(List<RowWrite> rows, String condition) {
        return check(rows, arrays -> noteMissing(arrays, condition));
    }

    /** Returns the text to append to a put in {@code throughline.write_each}. */
    String checkPut(UserStatements.Arrays arrays, String condition) {
        return exist() ? ";\n" + noteMissing(arrays, condition) + ";\n" + REFUSE : "";
    }

    /** The guard keeps the id of an admitted write that its row has not taken. That is right only if the key already had a row. */
    Sql checkPutIfAbsent(List<RowWrite> rows) {
        return check(
                rows,
                arrays -> noteMissing(arrays, "true") + " AND (SELECT row.admitted[1] FROM " + statements.guards()
                        + " AS row WHERE " + statements.isGuard() + ") = ANY (" + arrays.ids() + ")");
    }

    /** Returns the text to append to the RETURNING of a replace, whose key may rightly have no row. */
    String noteMoved() {
        return exist() ? ", CASE WHEN (" + layout.key().is("source.key") + ") IS NOT TRUE THEN " + NOTE + " END" : "";
    }

    Sql refuseIfNoted() {
        return exist() ? Sql.of(REFUSE) : Sql.of();
    }

    private Sql check(List<RowWrite> rows, Function<BoundArrays, String> note) {
        return exist() ? BoundArrays.bind(layout, rows, note).then(Sql.of(REFUSE)) : Sql.of();
    }

    /**
     * Two puts of one statement could generate each other's keys, so among several each row must also hold its value. If a trigger has
     * changed a value, that fails too. The rows of a refused batch are sent again one by one, and then pass.
     */
    private String noteMissing(UserStatements.Arrays arrays, String condition) {
        return "SELECT " + NOTE + " FROM " + UserStatements.documents(arrays) + " WHERE " + condition + " AND NOT "
                + statements.hasRow(
                        " AND (cardinality(" + arrays.keys() + ") = 1 OR " + layout.holds("batch.document") + ")");
    }
}
