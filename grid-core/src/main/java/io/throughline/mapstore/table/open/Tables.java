package io.throughline.mapstore.table.open;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.entries.EntriesTable;
import io.throughline.mapstore.table.user.UserTable;

/** Chooses the kind of {@link Table} that a map's settings ask for. */
public final class Tables {

    private Tables() {}

    public static Table of(GridMapConfig map) {
        return map.hasUserTable() ? new UserTable(map) : new EntriesTable(map);
    }
}
