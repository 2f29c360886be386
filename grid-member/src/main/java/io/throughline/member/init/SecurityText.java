package io.throughline.member.init;

import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.member.config.YamlText;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Edits the block {@code security} in the text of a throughline.yaml, and keeps the comments and the layout. Stateless. */
public final class SecurityText {

    private static final Pattern BLOCK =
            Pattern.compile("(?m)^[\"']?security[\"']?[ \\t]*:.*(?:\\R(?:#.*\\R|\\R)*+[ \\t}].*)*+");

    private SecurityText() {}

    /** @throws GridConfigException if the text is not YAML, or the result would say anything else */
    public static String withMode(String yaml, Mode mode) {
        return new YamlText(yaml).with(List.of("security", "mode"), mode.key()).yaml();
    }

    static String withOpenGrid(String yaml) {
        return new YamlText(yaml).with(List.of("security"), "{mode: off}").yaml();
    }

    /** Returns the block's lines, even if the rest of the text is invalid. */
    static Optional<String> blockOf(String yaml) {
        return BLOCK.matcher(yaml).results().map(MatchResult::group).findFirst();
    }
}
