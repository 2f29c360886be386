package io.throughline.mapstore.grants;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserTableConfig;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which columns of a user's table a map shows. Both lists are empty for our own tables, and for one that was not looked up. */
public final class MapColumns {

    private MapColumns() {}

    /** The key's columns are among them even if values omit them. */
    public static List<String> shown(GridMapConfig map) {
        UserTableConfig table = map.userTable();
        TableShape shape = table == null ? null : table.shape();
        return shape == null
                ? List.of()
                : Stream.concat(shape.keyColumns().stream(), shape.columns().stream())
                        .map(TableShape.Column::name)
                        .distinct()
                        .toList();
    }

    public static List<String> omitted(GridMapConfig map) {
        UserTableConfig table = map.userTable();
        List<String> shown = shown(map);
        return table == null || shown.isEmpty()
                ? List.of()
                : table.columns().keySet().stream()
                        .filter(column -> !shown.contains(column))
                        .sorted()
                        .toList();
    }

    /** Returns the privilege to read the shown columns, as it stands in a GRANT. An export also needs ctid, and a read on a standby xmin. */
    public static String select(GridMapConfig map) {
        boolean view = Objects.requireNonNull(map.userTable()).knownShape().view();
        return shown(map).stream()
                .map(TableShape::quoted)
                .collect(Collectors.joining(", ", "SELECT (", view ? ")" : ", ctid, xmin)"));
    }
}
