package io.throughline.torture.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Request;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ChildClientTest {

    private final RunClock clock = RunClock.begin();

    private ChildClient child(String script) {
        return ChildClient.start(3, ClientKind.PYTHON, clock, new ProcessBuilder("/bin/sh", "-c", script));
    }

    @Test
    void an_answer_is_the_childs_own() {
        try (ChildClient client = child("echo ready; read line; echo '{\"id\": 1, \"invoked\": 10, \"completed\": 20,"
                + " \"outcome\": \"ok\", \"actions\": {\"k\": {\"do\": \"get\", \"seen\": \"v\"}},"
                + " \"direct\": true, \"error\": \"\"}'; read line")) {
            assertThat(client.awaitReady(30)).isTrue();

            Answer answer = client.perform(Request.single("k", new Action.Get(null)));

            assertThat(answer).isEqualTo(new Answer(Map.of("k", new Action.Get("v")), 10, 20, AnswerKind.OK, true, ""));
        }
    }

    @Test
    void what_a_child_that_ends_had_under_way_is_unknown() {
        try (ChildClient client = child("echo ready; read line; exit 1")) {
            assertThat(client.awaitReady(30)).isTrue();
            long before = clock.now();

            Answer answer = client.perform(Request.single("k", new Action.Put("v")));

            assertThat(answer.outcome()).isEqualTo(AnswerKind.UNKNOWN);
            assertThat(answer.invoked()).isGreaterThanOrEqualTo(before);
            assertThat(answer.completed()).isGreaterThanOrEqualTo(answer.invoked());
            assertThat(client.perform(Request.single("k", new Action.Get(null))).outcome())
                    .isEqualTo(AnswerKind.UNKNOWN);
        }
    }

    @Test
    void a_child_that_ends_at_once_is_not_ready() {
        try (ChildClient client = child("exit 1")) {
            assertThat(client.awaitReady(30)).isFalse();
        }
    }
}
