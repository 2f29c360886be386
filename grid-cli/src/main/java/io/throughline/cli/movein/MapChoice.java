package io.throughline.cli.movein;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.row.RowOperation;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The maps that the user has asked for. In a name, {@code *} stands for any text. */
public record MapChoice(List<String> included, List<String> excluded) {

    /** @throws CommandFailed if a name matches nothing, because a misspelt one would copy too little or too much */
    List<String> of(List<String> maps) {
        for (String wanted : Stream.concat(included.stream(), excluded.stream()).toList()) {
            if (maps.stream().noneMatch(map -> matches(List.of(wanted), map))) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "Nothing was copied, because the source has no map '" + wanted + "'. It has "
                                + (maps.isEmpty()
                                        ? "none"
                                        : maps.stream().map(RowOperation::shown).collect(Collectors.joining(", ")))
                                + ".");
            }
        }
        return maps.stream()
                .filter(map -> (included.isEmpty() || matches(included, map)) && !matches(excluded, map))
                .toList();
    }

    private static boolean matches(List<String> patterns, String map) {
        return patterns.stream()
                .anyMatch(pattern -> map.matches("(?s)" + Pattern.quote(pattern).replace("*", "\\E.*\\Q")));
    }
}
