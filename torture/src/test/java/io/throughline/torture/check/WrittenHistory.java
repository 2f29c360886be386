package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A history of one key as a person writes it, one operation a line:
 *
 * <pre>
 * p1 put a           0..10          plain client 1 put "a" between 0 and 10 ms
 * r2 put b           5..20 unknown  a resilient client's, without an answer; or: refused
 * r2 put c          30..40 direct   it fell back
 * s4 put d          50..60 direct   the SQL client wrote it
 * r2 put e          41..42 burst    one of several calls that began together
 * p1 get a           5..6           read "a"; a dash is an absent entry
 * p1 replace a b yes 7..8           replaced a by b; or: no
 * e3 inc 4           7..9 moved     an embedded member's increment that answered 4, while the partition moved
 * p1 put a           7..9 moved lost  and a member was lost
 * p1 get a           9..9 cut       perhaps from a member that was cut off
 * p1 remove         10..11
 * p1 swap a b       12..13          a put of b that returned a
 * p1 removeAll      14..15          removed it if it was in memory
 * p1 passed c       16..17          executeOnEntries was to write c, and had no result for the key
 * p1 backup b       18..19          a backup held b
 * p1 put d 500      20..21          with a time to live of 500 ms; a replace takes one too
 * p1 list d         22..23          entrySet returned d for the key
 * p1 size 1         24..25          size returned 1
 * p1 commit e       26..27          a transaction wrote e
 * p1 locked e f     28..29          lock, a get that returned e, a set of f, and unlock
 * p1 update f g     29..30          a transaction read f for update, and wrote g
 * p1 process g g    29..30          an entry processor found one value, and wrote the other
 * p1 delete         29..30          a transaction deleted it
 * r2 load g         30..31 direct   putAllDirect
 * p1 idle h         32..33          a set with a max-idle time of 4,000 ms
 * </pre>
 *
 * Ids count from 0. The time to live is 5,000 ms. A semicolon also ends a line.
 */
public record WrittenHistory(List<Operation> operations, Circumstances circumstances) {

    static final String KEY = "k";

    private static final Pattern LINE =
            Pattern.compile("([preys])(\\d+)\\s+(\\w+)\\s*(.*?)\\s+(\\d+)\\.\\.(\\d+)\\s*([a-z ]*)");

    public static WrittenHistory of(String text) {
        List<Operation> operations = new ArrayList<>();
        Set<Integer> direct = new HashSet<>();
        Set<Integer> moved = new HashSet<>();
        Set<Integer> lost = new HashSet<>();
        Set<Integer> cut = new HashSet<>();
        for (String line : text.strip().split("[\n;]")) {
            int id = operations.size();
            Matcher matched = LINE.matcher(line.strip());
            if (!matched.matches()) {
                throw new IllegalArgumentException(line);
            }
            Set<String> flags = Set.of(matched.group(7).strip().split(" +"));
            operations.add(operation(id, matched, flags));
            Map.of("direct", direct, "moved", moved, "lost", lost, "cut", cut).forEach((flag, ids) -> {
                if (flags.contains(flag)) {
                    ids.add(id);
                }
            });
        }
        return new WrittenHistory(
                operations,
                Circumstances.calm()
                        .fellBack(operation -> direct.contains(operation.id()))
                        .moved(operation -> moved.contains(operation.id()))
                        .rerouted((failed, later) -> moved.contains(failed.id()))
                        .memberLost(operation -> lost.contains(operation.id()))
                        .cutOff(operation -> cut.contains(operation.id())));
    }

    /** Returns the operations on another key, with their times multiplied. */
    public List<Operation> on(String key, int factor) {
        return operations.stream()
                .map(each -> new Operation(
                        each.id(),
                        each.client(),
                        each.kind(),
                        each.call(),
                        key,
                        each.action(),
                        each.invoked() * factor,
                        each.completed() * factor,
                        each.outcome()))
                .toList();
    }

    CheckResult checked() {
        return checked(List.of());
    }

    CheckResult checked(List<StoredValue> stored) {
        return new HistoryChecker(circumstances).check(operations, Map.of(KEY, stored));
    }

    private static Operation operation(int id, Matcher matched, Set<String> flags) {
        AnswerKind outcome = flags.contains("unknown")
                ? AnswerKind.UNKNOWN
                : flags.contains("refused") ? AnswerKind.REFUSED : AnswerKind.OK;
        return new Operation(
                id,
                Integer.parseInt(matched.group(2)),
                kind(matched.group(1)),
                flags.contains("burst") ? Call.PIPELINED : call(matched.group(3)),
                KEY,
                action(matched.group(3), matched.group(4).split(" +")),
                Long.parseLong(matched.group(5)) * 1_000_000,
                Long.parseLong(matched.group(6)) * 1_000_000,
                outcome);
    }

    private static Call call(String name) {
        return switch (name) {
            case "backup" -> Call.READ_BACKUP;
            case "list" -> Call.ENTRY_SET;
            case "load" -> Call.PUT_ALL_DIRECT;
            case "idle" -> Call.SET_MAX_IDLE;
            case "size" -> Call.SIZE;
            case "commit", "update", "delete" -> Call.TRANSACTION;
            case "process" -> Call.EXECUTE_ON_KEY;
            case "locked" -> Call.LOCK;
            default -> Call.SINGLE;
        };
    }

    private static ClientKind kind(String letter) {
        return switch (letter) {
            case "p" -> ClientKind.PLAIN;
            case "r" -> ClientKind.RESILIENT;
            case "e" -> ClientKind.EMBEDDED;
            case "s" -> ClientKind.SQL;
            default -> ClientKind.PYTHON;
        };
    }

    private static Action action(String name, String[] words) {
        return switch (name) {
            case "get", "backup", "list" -> new Action.Get(value(words[0]));
            case "put", "commit", "load", "idle" -> new Action.Put(words[0], ttl(words, 1));
            case "size" -> new Action.Count(Integer.parseInt(words[0]));
            case "remove", "delete" -> new Action.Remove();
            case "swap", "locked", "update", "process" -> new Action.Swap(value(words[0]), words[1]);
            case "removeAll" -> new Action.Unreported(new Action.Remove());
            case "passed" -> new Action.Unreported(new Action.Swap(null, words[0]));
            case "inc" -> new Action.Increment(Long.parseLong(words[0]));
            case "replace" ->
                new Action.ReplaceIfSame(value(words[0]), words[1], words[2].equals("yes"), ttl(words, 3));
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static long ttl(String[] words, int index) {
        return index < words.length ? Long.parseLong(words[index]) : Action.PERMANENT;
    }

    private static @Nullable String value(String word) {
        return word.equals("-") ? null : word;
    }
}
