package io.throughline.torture.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.MapName;
import io.throughline.torture.history.Request;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WireTest {

    private static final Map<String, Action> ACTIONS = Map.of(
            "absent", new Action.Get(null),
            "get", new Action.Get("seen"),
            "put", new Action.Put("a \"b\" \n ü", 400),
            "remove", new Action.Remove(),
            "create", new Action.ReplaceIfSame(null, "v", false, 7_000),
            "replace", new Action.ReplaceIfSame("e", "v", true),
            "increment", new Action.Increment(17),
            "swap", new Action.Swap("seen", "v"),
            "keep", new Action.Keep(),
            "unreported", new Action.Unreported(new Action.Swap(null, "v")));

    @Test
    void what_is_asked_arrives_as_it_was() {
        Wire.Question question = new Wire.Question(7, new Request(MapName.TIMED, Call.EXECUTE_ON_KEYS, ACTIONS));
        assertThat(Wire.question(Wire.question(question))).isEqualTo(question);
    }

    @Test
    void the_calls_of_a_fenced_lock_arrive_as_they_were() {
        Wire.Question question = new Wire.Question(
                7, new Request(Call.FENCED_LOCK, Map.of("take", new Action.TryLock(3), "free", new Action.Unlock())));
        assertThat(Wire.question(Wire.question(question))).isEqualTo(question);
    }

    @Test
    void what_is_answered_arrives_as_it_was() {
        Wire.Response response =
                new Wire.Response(9, new Answer(ACTIONS, 5_000_000_000L, 6_000_000_001L, AnswerKind.OK, true, ""));
        assertThat(Wire.response(Wire.response(response))).isEqualTo(response);
    }

    @Test
    void an_outcome_that_is_not_ok_keeps_its_error() {
        Wire.Response response =
                new Wire.Response(9, new Answer(ACTIONS, 1, 2, AnswerKind.UNKNOWN, false, "UNKNOWN X: why"));
        assertThat(Wire.response(Wire.response(response))).isEqualTo(response);
    }
}
