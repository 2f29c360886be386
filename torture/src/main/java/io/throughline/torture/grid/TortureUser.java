package io.throughline.torture.grid;

import io.throughline.admin.users.UserRight;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.torture.history.MapName;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The users of a secure run. Each has only the rights that its calls need. */
public enum TortureUser {
    /** The stock clients, which also run processors, XA transactions and removeAll. */
    STOCK,
    RESILIENT,
    INTERCEPTOR,
    LOCKER,
    MONITOR;

    public String role() {
        return "torture_" + name().toLowerCase(Locale.ROOT);
    }

    List<UserRight> rights(GridConfig grid) {
        return switch (this) {
            case STOCK -> onAllMaps(grid, Right.PROCESS, Right.CLEAR);
            case RESILIENT -> onAllMaps(grid, Right.WRITE);
            case INTERCEPTOR -> List.of(UserRight.on(Right.PROCESS, MapName.MASKED.text()));
            case LOCKER -> List.of(UserRight.on(Right.WRITE, MapName.KV.text()));
            case MONITOR -> List.of(UserRight.of(Right.MONITOR));
        };
    }

    private static List<UserRight> onAllMaps(GridConfig grid, Right... rights) {
        return grid.tables().stream()
                .flatMap(map -> Stream.of(rights).map(right -> UserRight.on(right, map.name())))
                .toList();
    }
}
