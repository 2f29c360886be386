package io.throughline.admin.users;

import io.throughline.mapstore.config.Right;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A right that is to be given or taken.
 *
 * @param map a name or a pattern of throughline.yaml, or null if the right concerns no map
 */
public record UserRight(Right right, @Nullable String map) {

    public UserRight {
        if (right.privileges().isEmpty() != (map == null)) {
            throw new IllegalArgumentException(right + (map == null ? " needs a map" : " takes no map"));
        }
    }

    public static UserRight on(Right right, String map) {
        return new UserRight(right, map);
    }

    public static UserRight of(Right right) {
        return new UserRight(right, null);
    }

    /** Returns the word that the command line has for the right. */
    public String word() {
        return switch (right) {
            case LOG_IN -> "login";
            case ADMINISTER -> "admin";
            case READ, WRITE, DELETE, CLEAR, PROCESS, MONITOR -> right.name().toLowerCase(Locale.ROOT);
        };
    }

    @Override
    public String toString() {
        return map == null ? word() : word() + " " + map;
    }
}
