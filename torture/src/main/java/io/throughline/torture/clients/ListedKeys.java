package io.throughline.torture.clients;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads which keys the error of a commit lists as stored and as not stored. Stateless. */
final class ListedKeys {

    private static final Pattern LISTS = Pattern.compile("Stored: (.*?)\\. Not stored: (.*?)\\. Unknown: ");

    private ListedKeys() {}

    /**
     * A key that is in neither list is left out. So is a stored swap, because the call has not returned what it found.
     *
     * @param actions by the {@code KeyTexts} of their keys
     */
    static Map<String, AnswerKind> in(String error, Map<String, Action> actions) {
        Matcher lists = LISTS.matcher(error);
        if (!lists.find()) {
            return Map.of();
        }
        Map<String, AnswerKind> outcomes = new HashMap<>();
        actions.forEach((key, action) -> {
            if (has(lists.group(2), key)) {
                outcomes.put(key, AnswerKind.REFUSED);
            } else if (has(lists.group(1), key) && (action instanceof Action.Put || action instanceof Action.Remove)) {
                outcomes.put(key, AnswerKind.OK);
            }
        });
        return outcomes;
    }

    /** An error names a key's type only if the map takes several types. */
    private static boolean has(String list, String key) {
        return list.contains("'" + key + "'") || list.contains("'" + key.substring(key.indexOf(':') + 1) + "'");
    }
}
