package io.throughline.mapstore.table;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.UserTableConfig;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** What the triggers in {@code sql/feed}, which write {@code throughline.change}, and the members that read it agree on. */
public final class ChangeNotes {

    /** A note stays for at least this long. Triggers write none if no member has read the feed for this long. */
    public static final Duration RETENTION = Duration.ofMinutes(2);

    /** The advisory lock that a transaction shares if its triggers have noted nothing. The numbers spell "thro" and "feed". */
    public static final String LOCK = "1953002095, 1717921124";

    /** A statement that changes more rows is noted as a change of the whole table. */
    public static final int MOST_KEYS = 50_000;

    /** Members' sessions run this, so that the triggers skip their batches. */
    public static final String OF_MEMBER = "SET throughline.member = on";

    private ChangeNotes() {}

    /** Returns the name of a table's trigger function. It depends on the key column, so members never trust notes of another column. */
    public static String function(GridMapConfig map) {
        UUID hash = UUID.nameUUIDFromBytes((map.table() + "." + keyColumn(map)).getBytes(StandardCharsets.UTF_8));
        return "throughline.note_change_" + hash.toString().replace("-", "");
    }

    /** Returns the key's columns as they stand in SQL. */
    public static String keyColumn(GridMapConfig map) {
        return String.join(", ", keyColumns(map));
    }

    /** Returns SQL for the note of the key of {@code row}. Members give each key its right spelling. */
    public static String printedKey(GridMapConfig map) {
        List<String> parts = keyColumns(map).stream()
                .map(column -> "format('%s', row." + column + ")")
                .toList();
        return parts.size() == 1 ? parts.get(0) : "jsonb_build_array(" + String.join(", ", parts) + ")::text";
    }

    /** Returns the settings that {@link #printedKey} needs, because a key may have dates. */
    public static String settings(GridMapConfig map) {
        UserTableConfig table = map.userTable();
        return table == null || !table.knownShape().hasSpeltKey() ? "" : " SET DateStyle = ISO SET TimeZone = 'UTC'";
    }

    private static List<String> keyColumns(GridMapConfig map) {
        UserTableConfig table = map.userTable();
        return table == null
                ? List.of("key")
                : table.knownShape().keyColumns().stream()
                        .map(Column::quotedName)
                        .toList();
    }
}
