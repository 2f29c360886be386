package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.config.text.Form;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The types that a key of throughline.yaml can have. {@link Keys} declares the keys, and {@link Section} reads them. */
sealed interface Key {

    String name();

    /** The description for editors and for docs/reference/configuration.md, in Markdown with links from that page. */
    String meaning();

    record Flag(String name, boolean fallback, String meaning) implements Key {}

    record Whole(String name, Bounds<Integer> bounds, String meaning) implements Key {}

    /** A part of a whole, such as 0.8. Its fallback is outside the bounds, and means that the feature is off. */
    record Share(String name, Bounds<Double> bounds, String meaning) implements Key {}

    /** @param optional whether an absent key switches the feature off, so that the fallback is only an example in errors */
    record Time(String name, Bounds<Duration> bounds, String meaning, boolean wholeSeconds, boolean optional)
            implements Key {

        Time(String name, Bounds<Duration> bounds, String meaning) {
            this(name, bounds, meaning, false, false);
        }

        Time inWholeSeconds() {
            return new Time(name, bounds, meaning, true, optional);
        }

        Time offIfAbsent() {
            return new Time(name, bounds, meaning, wholeSeconds, true);
        }
    }

    record Text(String name, @Nullable String fallback, Form form, String meaning) implements Key {}

    /** One of an enum's names, in lower case and with dashes. A constant {@code UNSTATED} stands for the key's absence, and has no word. */
    record Choice<E extends Enum<E>>(
            String name, Class<E> type, @Nullable E fallback, String meaning) implements Key {

        Choice(String name, E fallback, String meaning) {
            this(name, fallback.getDeclaringClass(), fallback, meaning);
        }

        static String word(Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        List<String> words() {
            return Arrays.stream(type.getEnumConstants())
                    .filter(constant -> !constant.name().equals("UNSTATED"))
                    .map(Choice::word)
                    .toList();
        }

        Form form() {
            return Form.of(String.join("|", words()), String.join(", ", words()));
        }

        E constant(String word) {
            return Enum.valueOf(type, word.toUpperCase(Locale.ROOT).replace('-', '_'));
        }
    }

    /**
     * A list of at least one text. Its reader checks the items.
     *
     * @param what the items, in the plural
     * @param remedy ends the error's sentence if there are none
     */
    record Texts(String name, String what, String remedy, String meaning) implements Key {

        Texts(String name, String what, String meaning) {
            this(name, what, "list " + what + " in [ ], or leave it out", meaning);
        }
    }

    /** A block of fixed keys. Only the initializer of {@link Keys} adds to it, and errors list the keys in that order. */
    record Block(String name, String meaning, List<Key> keys) implements Key {

        Block(String name, String meaning) {
            this(name, meaning, new ArrayList<>());
        }

        <K extends Key> K add(K key) {
            keys.add(key);
            return key;
        }
    }

    /** Blocks under names that the operator chooses. Errors call one of them by the name of {@code each}. */
    record Named(String name, Form names, Block each, String meaning) implements Key {}
}
