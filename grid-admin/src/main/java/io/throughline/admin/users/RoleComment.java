package io.throughline.admin.users;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The comment on a role that Throughline has made. Its first line is the mark, and each further line says why the role has a grant, such
 * as "write on kv". Rights share privileges, so the grants alone do not tell what a user had before a right was added.
 *
 * <p>The lines give no right, and count only as far as the grants still agree with them. They are in the comment because that needs no
 * table, changes in the same transaction as the grants, and travels with the role. Not thread-safe.
 */
final class RoleComment {

    private static final String ON = " on ";

    private final Set<String> lines = new TreeSet<>();

    RoleComment(String text) {
        text.lines().skip(1).forEach(lines::add);
    }

    boolean has(String word, String object) {
        return lines.contains(line(word, object));
    }

    boolean hasAny(String word) {
        return lines.stream().anyMatch(line -> line.startsWith(word + ON));
    }

    void set(String word, String object, boolean present) {
        if (present) {
            lines.add(line(word, object));
        } else {
            lines.remove(line(word, object));
        }
    }

    void clear() {
        lines.clear();
    }

    private static String line(String word, String object) {
        return word + ON + object.replaceAll("\\R", " ");
    }

    String text(String mark) {
        return Stream.of(List.of(mark), lines).flatMap(part -> part.stream()).collect(Collectors.joining("\n"));
    }
}
