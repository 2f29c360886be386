package io.throughline.member.init;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What {@code --any-map} does to the text of a throughline.yaml. */
public final class AnyMap {

    public static final String HELP =
            "Write every map through, whatever its name and the types of its keys and values. This sets"
                    + " 'undeclared-maps: store' in throughline.yaml, so you need it only once.";

    private static final String SETTING = "undeclared-maps: store";
    private static final Pattern STATED =
            Pattern.compile("(?m)^[\"']?undeclared-maps[\"']?[ \\t]*:\\s*[\"']?\\w+[\"']?");

    private AnyMap() {}

    /** Returns the text with {@code undeclared-maps: store}, and leaves everything else as it is. */
    public static String setIn(String yaml) {
        Matcher stated = STATED.matcher(yaml);
        return stated.find() ? stated.replaceFirst(SETTING) : yaml + "\n" + SETTING + "\n";
    }
}
