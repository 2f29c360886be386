package io.throughline.mapstore.shard;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes values of PostgreSQL's {@code synchronous_standby_names}: {@code ANY 1 (a, b)}, {@code FIRST 2 (a, b)}, {@code 2 (a,
 * b)} or a plain list of names. Stateless.
 */
public final class Quorum {

    private static final Pattern LIST =
            Pattern.compile("(?is)\\s*(?:(?:ANY|FIRST)\\s+)?(?<count>\\d{1,9})\\s*\\((?<names>.*)\\)\\s*");
    private static final Pattern NAME = Pattern.compile("\"(?<quoted>(?:[^\"]|\"\")*)\"|[^\\s,\"]+");

    private Quorum() {}

    /** Returns the names in lower case, because PostgreSQL ignores their case. */
    public static List<String> names(String setting) {
        Matcher list = LIST.matcher(setting);
        return NAME.matcher(list.matches() ? list.group("names") : setting)
                .results()
                .map(name ->
                        name.group(1) == null ? name.group() : name.group(1).replace("\"\"", "\""))
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Returns how many receivers must acknowledge a commit: none if the setting is empty, and one for a plain list of names. */
    public static int size(String setting) {
        if (setting.isBlank()) {
            return 0;
        }
        Matcher list = LIST.matcher(setting);
        return list.matches() ? Integer.parseInt(list.group("count")) : 1;
    }

    /** Returns the setting under which a commit waits for any {@code size} of these standbys. */
    public static String anyOf(Collection<String> names, int size) {
        return names.stream().map(Quorum::quoted).collect(joining(", ", "ANY " + size + " (", ")"));
    }

    private static String quoted(String name) {
        return name.matches("(?!(any|first)$)[a-z_][a-z0-9_]*") ? name : '"' + name.replace("\"", "\"\"") + '"';
    }
}
