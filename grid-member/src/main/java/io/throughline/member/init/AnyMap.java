package io.throughline.member.init;

import io.throughline.member.config.YamlText;
import java.util.List;

/** What {@code --any-map} does to the text of a throughline.yaml. */
public final class AnyMap {

    public static final String HELP =
            "Write every map through, whatever its name and the types of its keys and values. This sets"
                    + " 'undeclared-maps: store' in throughline.yaml, so you need it only once.";

    private AnyMap() {}

    /** Returns the text with {@code undeclared-maps: store}, and leaves everything else as it is. */
    public static String setIn(String yaml) {
        return new YamlText(yaml).with(List.of("undeclared-maps"), "store").yaml();
    }
}
