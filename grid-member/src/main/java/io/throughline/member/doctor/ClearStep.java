package io.throughline.member.doctor;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import java.util.Optional;
import java.util.stream.Collectors;

/** The upgrade step for programs that call {@code clear} on a user's table. */
final class ClearStep {

    private ClearStep() {}

    static Optional<String> of(GridConfig grid) {
        String maps = grid.maps().stream()
                .filter(map -> map.userTable() != null && !map.userTable().readOnly())
                .map(GridMapConfig::name)
                .collect(Collectors.joining(", "));
        return maps.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "clear is refused for the maps on your own tables: " + maps
                                + ". If programs call it, let them call evictAll to empty the cache, or removeAll to delete rows");
    }
}
