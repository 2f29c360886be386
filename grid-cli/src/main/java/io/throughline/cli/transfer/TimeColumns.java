package io.throughline.cli.transfer;

import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.table.Table;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns that follow the key and the value in a CSV export. */
public enum TimeColumns {
    NONE(0),
    WITH_MAX_IDLE(3);

    public static final String EXPIRES_AT = "expires_at";
    public static final String MAX_IDLE = "max_idle_millis";
    public static final String TTL_END = "ttl_ends_at";

    private final int count;

    TimeColumns(int count) {
        this.count = count;
    }

    public static TimeColumns of(Table table) {
        return table.has(Table.Trait.ROW_ENDS) ? WITH_MAX_IDLE : NONE;
    }

    /** Returns each name after the prefix. */
    public String names(String prefix) {
        return Stream.of(EXPIRES_AT, MAX_IDLE, TTL_END)
                .limit(count)
                .map(name -> prefix + name)
                .collect(Collectors.joining());
    }

    /** Returns each cell after a comma. The cell of a time that the entry lacks is empty. */
    public String cells(EntryEnd end, UnaryOperator<String> quote) {
        if (count == 0) {
            return "";
        }
        return Stream.of(
                        Objects.toString(end.expiresAt(), ""),
                        end.maxIdleMillis() == 0 ? "" : Long.toString(end.maxIdleMillis()),
                        Objects.toString(end.ttlEndsAt(), ""))
                .limit(count)
                .map(text -> "," + (text.isEmpty() ? "" : quote.apply(text)))
                .collect(Collectors.joining());
    }
}
