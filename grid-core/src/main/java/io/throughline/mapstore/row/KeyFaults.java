package io.throughline.mapstore.row;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.config.KeyFormat;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The refusals that all key types share. */
final class KeyFaults {

    private KeyFaults() {}

    /** @param advice empty, or a further sentence that begins with a full stop */
    static InvalidRowException wrongType(Object key, KeyType expected, String advice) {
        String other = ". A map with key-format: " + formatOf(key.getClass()).orElse("any") + " takes such keys";
        return new InvalidRowException(
                ErrorCode.KEY_TYPE,
                "the key is a " + key.getClass().getTypeName() + ", and " + describe(expected) + other + advice);
    }

    static IllegalArgumentException unparsable(String text, KeyType expected, String fault) {
        return new IllegalArgumentException(
                "the key " + RowOperation.shown(text) + " " + fault + ", and " + describe(expected));
    }

    /** Removes the spaces around a key that cannot contain any, including the no-break spaces that spreadsheets add. */
    static String strip(String text) {
        return text.replace('\u00A0', ' ').strip();
    }

    private static String describe(KeyType type) {
        return "keys are " + type.javaType().getSimpleName() + " (key-format: "
                + formatOf(type.javaType()).orElseThrow() + ")";
    }

    private static Optional<String> formatOf(Class<?> javaType) {
        return Arrays.stream(KeyFormat.values())
                .filter(format -> KeyType.of(format).javaType() == javaType)
                .map(format -> format.name().toLowerCase(Locale.ROOT))
                .findFirst();
    }
}
