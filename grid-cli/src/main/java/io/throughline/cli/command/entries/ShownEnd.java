package io.throughline.cli.command.entries;

import io.throughline.mapstore.table.RowSummary;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The end of an entry as {@code get} and {@code where} print it.
 *
 * @param text is empty for a permanent entry
 */
record ShownEnd(@Nullable String expiresAt, @Nullable Long maxIdleMillis, String text) {

    static final ShownEnd NONE = new ShownEnd(null, null, "");
    static final ShownEnd UNKNOWN = new ShownEnd("unknown", null, "expires unknown");

    static ShownEnd of(RowSummary row) {
        String time = row.expiresAt() == null ? null : WhereCommand.TIME.format(row.expiresAt());
        long maxIdle = row.maxIdleMillis();
        List<String> parts = new ArrayList<>();
        if (time != null) {
            parts.add((row.expired() ? "expired " : "expires ") + time);
        }
        if (maxIdle > 0) {
            parts.add("max-idle "
                    + BigDecimal.valueOf(maxIdle, 3).stripTrailingZeros().toPlainString() + " s");
        } else if (maxIdle < 0) {
            parts.add("the map's times apply");
        }
        return new ShownEnd(time, maxIdle == 0 ? null : maxIdle, String.join(", ", parts));
    }
}
