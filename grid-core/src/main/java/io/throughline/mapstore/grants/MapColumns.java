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

    /** The privileges that PostgreSQL can grant on single columns. */
    public static final List<String> PRIVILEGES = List.of("SELECT", "INSERT", "UPDATE");

    /** An export needs ctid. A read on a standby and a direct write need xmin, and the search for a row's locker needs xmax. */
    private static final List<String> OF_SYSTEM = List.of("ctid", "xmin", "xmax");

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

    /** Returns the columns on which a user needs a privilege. It returns none where the privilege is granted on the whole table. */
    public static List<String> granted(String privilege, GridMapConfig map) {
        if (!PRIVILEGES.contains(privilege) || omitted(map).isEmpty()) {
            return List.of();
        }
        boolean readsTable = privilege.equals("SELECT")
                && !Objects.requireNonNull(map.userTable()).knownShape().view();
        return Stream.concat(shown(map).stream(), readsTable ? OF_SYSTEM.stream() : Stream.empty())
                .toList();
    }

    /** Returns a privilege as it stands in a GRANT that leaves out the omitted columns. */
    public static String inGrant(String privilege, GridMapConfig map) {
        return on(privilege, granted(privilege, map));
    }

    /** Returns a privilege as it stands in SQL. Without columns, it is on the whole table. */
    public static String on(String privilege, List<String> columns) {
        return columns.isEmpty()
                ? privilege
                : columns.stream().map(TableShape::quoted).collect(Collectors.joining(", ", privilege + " (", ")"));
    }
}
