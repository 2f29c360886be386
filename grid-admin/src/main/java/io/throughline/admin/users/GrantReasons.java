package io.throughline.admin.users;

import io.throughline.mapstore.config.Right;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Why a role has its privileges on one map's table. A reason is a right that was added, such as "write", or a privilege that the role has
 * for its own sake, such as "SELECT". The role should have exactly the privileges of its reasons, so taking one reason away leaves what the
 * others need. It does no input or output. Not thread-safe.
 */
final class GrantReasons {

    /** Comments of earlier releases have this word for a reader of a map that omits columns. */
    private static final String SELECT_OF_COLUMNS = "SELECT of columns";

    private static final Map<String, List<String>> RIGHTS = Map.of(
            "write", Right.PROCESS.privileges(),
            "process", Right.PROCESS.privileges(),
            "delete", Right.DELETE.privileges(),
            "clear", Right.CLEAR.privileges());

    private static final List<String> WORDS =
            Stream.concat(RIGHTS.keySet().stream(), TableRights.ALL.stream()).toList();

    private final String map;
    private final Set<String> reasons = new HashSet<>();

    /**
     * @param held the privileges that are granted to the role itself
     * @param partlyHeld also those that it has on only some of the map's columns, as after the table has gained one
     */
    GrantReasons(String map, RoleComment comment, Set<String> held, Set<String> partlyHeld) {
        this.map = map;
        WORDS.stream()
                .filter(word ->
                        comment.has(word, map) || (word.equals("SELECT") && comment.has(SELECT_OF_COLUMNS, map)))
                .filter(word -> partlyHeld.containsAll(privilegesOf(word)))
                .forEach(reasons::add);
        Set<String> explained = privileges();
        held.stream().filter(privilege -> !explained.contains(privilege)).forEach(reasons::add);
    }

    private static List<String> privilegesOf(String reason) {
        return RIGHTS.getOrDefault(reason, List.of(reason));
    }

    Set<String> privileges() {
        return reasons.stream().flatMap(reason -> privilegesOf(reason).stream()).collect(Collectors.toSet());
    }

    void add(UserRight right) {
        String reason = right.right() == Right.READ ? "SELECT" : right.word();
        if (hasRights() || !privileges().containsAll(privilegesOf(reason))) {
            reasons.add(reason);
        }
    }

    /** Also takes the rights that rest on this one. Writing and clearing share DELETE, which goes with the last of them. */
    void revoke(Right right) {
        switch (right) {
            case READ -> reasons.clear();
            case WRITE -> take("TRUNCATE", "write", "process", "INSERT", "UPDATE");
            case CLEAR -> take("UPDATE", "clear", "TRUNCATE");
            case DELETE -> {
                if (!Collections.disjoint(reasons, List.of("write", "process"))) {
                    reasons.addAll(Right.WRITE.privileges());
                }
                reasons.removeAll(List.of("write", "process", "delete", "clear", "DELETE", "TRUNCATE"));
            }
            case PROCESS -> reasons.remove("process");
            case LOG_IN, MONITOR, ADMINISTER -> throw new IllegalArgumentException(right + " concerns no map");
        }
    }

    private void take(String needsDelete, String... unwanted) {
        reasons.removeAll(List.of(unwanted));
        if (!privileges().contains(needsDelete)) {
            reasons.remove("delete");
        }
        // A right brings its own DELETE, which must not outlast it.
        if (!reasons.contains(needsDelete)) {
            reasons.remove("DELETE");
        }
    }

    private boolean hasRights() {
        return !Collections.disjoint(reasons, RIGHTS.keySet());
    }

    /** Privileges alone need no lines, because the grants show them. */
    void writeTo(RoleComment comment) {
        comment.set(SELECT_OF_COLUMNS, map, false);
        WORDS.forEach(word -> comment.set(word, map, hasRights() && reasons.contains(word)));
    }
}
