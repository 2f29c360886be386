package io.throughline.torture.clients;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.mapstore.json.Json;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.MapName;
import io.throughline.torture.history.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a client in a process of its own is asked, and answers: one JSON object a line. The answer repeats the actions, with what
 * they found.
 *
 * <pre>
 * {"id": 7, "map": "KV", "call": "SINGLE", "actions": {"k": {"do": "get"}}}
 * {"id": 7, "invoked": 1000, "completed": 2000, "outcome": "ok", "direct": false, "error": "", "actions": {"k": {"do": "get", "seen": "v"}}}
 * </pre>
 */
final class Wire {

    private Wire() {}

    record Question(long id, Request request) {}

    record Response(long id, Answer answer) {}

    /** The questions of a burst share a line. Tabs separate them, because JSON escapes its own. */
    static String questions(List<Question> burst) {
        return burst.stream().map(Wire::question).collect(Collectors.joining("\t"));
    }

    static List<Question> questions(String line) {
        return Stream.of(line.split("\t")).map(Wire::question).toList();
    }

    static String question(Question question) {
        ObjectNode line = Json.object()
                .put("id", question.id())
                .put("map", question.request().map().name())
                .put("call", question.request().call().name());
        return withActions(line, question.request().actions());
    }

    static Question question(String text) {
        JsonNode line = parse(text);
        return new Question(
                line.path("id").asLong(),
                new Request(
                        MapName.valueOf(line.path("map").asText()),
                        Call.valueOf(line.path("call").asText()),
                        actions(line)));
    }

    static String response(Response response) {
        Answer answer = response.answer();
        ObjectNode line = Json.object()
                .put("id", response.id())
                .put("invoked", answer.invoked())
                .put("completed", answer.completed())
                .put("outcome", answer.outcome().name().toLowerCase(Locale.ROOT))
                .put("direct", answer.direct())
                .put("error", answer.error());
        return withActions(line, answer.actions());
    }

    static Response response(String text) {
        JsonNode line = parse(text);
        return new Response(
                line.path("id").asLong(),
                new Answer(
                        actions(line),
                        line.path("invoked").asLong(),
                        line.path("completed").asLong(),
                        AnswerKind.valueOf(line.path("outcome").asText().toUpperCase(Locale.ROOT)),
                        line.path("direct").asBoolean(),
                        line.path("error").asText(),
                        Map.of(),
                        line.path("actions").properties().stream()
                                .filter(each ->
                                        each.getValue().path("servedByMember").asBoolean())
                                .map(Map.Entry::getKey)
                                .collect(Collectors.toSet())));
    }

    private static String withActions(ObjectNode line, Map<String, Action> actions) {
        ObjectNode byKey = line.putObject("actions");
        actions.forEach((key, action) -> write(action, byKey.putObject(key)));
        return line.toString();
    }

    private static void write(Action action, ObjectNode node) {
        if (action instanceof Action.Get get) {
            node.put("do", "get").put("seen", get.seen());
        } else if (action instanceof Action.Put put) {
            node.put("do", "put").put("value", put.value()).put("ttlMillis", put.ttlMillis());
        } else if (action instanceof Action.Remove) {
            node.put("do", "remove");
        } else if (action instanceof Action.ReplaceIfSame replace) {
            node.put("do", "replace")
                    .put("expected", replace.expected())
                    .put("value", replace.value())
                    .put("replaced", replace.replaced())
                    .put("ttlMillis", replace.ttlMillis());
        } else if (action instanceof Action.Swap swap) {
            node.put("do", "swap").put("seen", swap.seen()).put("value", swap.value());
        } else if (action instanceof Action.Increment increment) {
            node.put("do", "increment").put("result", increment.result());
        } else if (action instanceof Action.Count count) {
            node.put("do", "count").put("entries", count.entries());
        } else if (action instanceof Action.TryLock tried) {
            node.put("do", "tryLock").put("fence", tried.fence());
        } else if (action instanceof Action.Unlock) {
            node.put("do", "unlock");
        } else if (action instanceof Action.Unreported unreported) {
            write(unreported.asked(), node.put("do", "unreported").putObject("asked"));
        } else {
            node.put("do", "keep");
        }
    }

    private static Map<String, Action> actions(JsonNode line) {
        Map<String, Action> actions = new HashMap<>();
        line.path("actions").properties().forEach(each -> actions.put(each.getKey(), action(each.getValue())));
        return actions;
    }

    private static Action action(JsonNode node) {
        String deed = node.path("do").asText();
        String value = node.path("value").asText();
        long ttlMillis = node.path("ttlMillis").asLong();
        return switch (deed) {
            case "get" -> new Action.Get(text(node, "seen"));
            case "put" -> new Action.Put(value, ttlMillis);
            case "remove" -> new Action.Remove();
            case "replace" ->
                new Action.ReplaceIfSame(
                        text(node, "expected"), value, node.path("replaced").asBoolean(), ttlMillis);
            case "swap" -> new Action.Swap(text(node, "seen"), value);
            case "increment" -> new Action.Increment(node.path("result").asLong());
            case "unreported" -> new Action.Unreported(action(node.path("asked")));
            case "count" -> new Action.Count(node.path("entries").asInt());
            case "tryLock" -> new Action.TryLock(node.path("fence").asLong());
            case "unlock" -> new Action.Unlock();
            case "keep" -> new Action.Keep();
            default -> throw new IllegalArgumentException("'" + deed + "' can't be done");
        };
    }

    private static @Nullable String text(JsonNode node, String field) {
        JsonNode value = node.path(field);
        return value.isTextual() ? value.textValue() : null;
    }

    private static JsonNode parse(String text) {
        try {
            return Json.MAPPER.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not a line of JSON: " + text, e);
        }
    }
}
