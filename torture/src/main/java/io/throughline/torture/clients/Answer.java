package io.throughline.torture.clients;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import java.util.Map;
import java.util.Set;

/**
 * What became of one call.
 *
 * @param actions by key, as they were asked for, with what was seen where the outcome is OK
 * @param invoked as {@link io.throughline.torture.history.Operation#invoked}
 * @param completed likewise
 * @param direct whether it was done by the shard itself, or may have been
 * @param error what the client was told, empty where all went well
 * @param listed the outcomes of those keys for which the error says more than {@code outcome} does
 * @param servedByMembers the keys of which {@code direct} is not true
 */
public record Answer(
        Map<String, Action> actions,
        long invoked,
        long completed,
        AnswerKind outcome,
        boolean direct,
        String error,
        Map<String, AnswerKind> listed,
        Set<String> servedByMembers) {

    public Answer(
            Map<String, Action> actions,
            long invoked,
            long completed,
            AnswerKind outcome,
            boolean direct,
            String error) {
        this(actions, invoked, completed, outcome, direct, error, Map.of(), Set.of());
    }

    public AnswerKind outcomeOf(String key) {
        return listed.getOrDefault(key, outcome);
    }

    public boolean isDirect(String key) {
        return direct && !servedByMembers.contains(key);
    }
}
