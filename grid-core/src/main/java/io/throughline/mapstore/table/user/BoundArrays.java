package io.throughline.mapstore.table.user;

import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.row.RowFields;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import java.util.List;
import java.util.function.Function;

/** Builds one statement on a user's table, and binds an array of its rows wherever the text uses one. For one statement. */
final class BoundArrays implements UserStatements.Arrays {

    private final UserLayout layout;
    private final List<RowWrite> rows;
    private final Sql parameters = Sql.of();

    private BoundArrays(UserLayout layout, List<RowWrite> rows) {
        this.layout = layout;
        this.rows = rows;
    }

    static Sql bind(UserLayout layout, List<RowWrite> rows, Function<BoundArrays, String> text) {
        BoundArrays arrays = new BoundArrays(layout, rows);
        return Sql.of(text.apply(arrays)).withParametersOf(arrays.parameters);
    }

    /** Returns nothing for a delete. */
    static RowFields fieldsOf(RowWrite row) {
        return row.value() == null
                ? new RowFields(List.of(), "{}")
                : (RowFields) row.value().column();
    }

    @Override
    public String keys() {
        parameters.withArray(
                layout.keyType(), rows.stream().map(row -> row.address().key()).toList());
        return "?::" + layout.keyParameter() + "[]";
    }

    @Override
    public String documents() {
        return texts(row -> fieldsOf(row).json());
    }

    @Override
    public String deadlines() {
        return numbers(Attempt::deadline);
    }

    @Override
    public String ids() {
        return numbers(Attempt::id);
    }

    String expected() {
        parameters.withArray("int8", rows.stream().map(RowWrite::expected).toArray(Long[]::new));
        return "?::bigint[]";
    }

    String texts(Function<RowWrite, String> text) {
        parameters.withArray("text", rows.stream().map(text).toArray(String[]::new));
        return "?::text[]";
    }

    private String numbers(Function<Attempt, Long> number) {
        parameters.withArray(
                "int8",
                rows.stream()
                        .map(RowWrite::attempt)
                        .map(attempt -> attempt == null ? 0L : number.apply(attempt))
                        .toArray(Long[]::new));
        return "?::bigint[]";
    }
}
