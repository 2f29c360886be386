package io.throughline.mapstore.config.text;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a text may look like.
 *
 * @param rule what is expected, as it stands in the error
 */
public record Form(Pattern pattern, String rule) {

    public static Form of(String pattern, String rule) {
        return new Form(Pattern.compile(pattern), rule);
    }

    public boolean allows(String text) {
        return pattern.matcher(text).matches();
    }

    public Optional<String> objection(String text) {
        return allows(text) ? Optional.empty() : Optional.of("is \"" + text + "\"; expected: " + rule);
    }
}
