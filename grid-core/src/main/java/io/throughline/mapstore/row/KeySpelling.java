package io.throughline.mapstore.row;

import java.util.Optional;
import java.util.regex.Pattern;

/** Helps a person who types {@code 17} for a map with {@code key-format: any}, where that is a string, and probably means the number. */
public final class KeySpelling {

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,19}");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private KeySpelling() {}

    /** Returns a sentence without its full stop, or nothing if the text cannot be mistaken. */
    public static Optional<String> hint(KeyType keys, String typed) {
        if (!keys.isSerialized()) {
            return Optional.empty();
        }
        if (NUMBER.matcher(typed).matches()) {
            return Optional.of("In this map, %1$s is a string; the number is written as long:%1$s or integer:%1$s"
                    .formatted(typed));
        }
        return UUID.matcher(typed).matches()
                ? Optional.of("In this map, %1$s is a string; the UUID is written as uuid:%1$s".formatted(typed))
                : Optional.empty();
    }
}
