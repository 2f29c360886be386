package io.throughline.cli.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.json.Json;
import java.util.List;
import java.util.stream.Stream;

/**
 * How a restart ended.
 *
 * @param restarted the members that have joined again, in that order
 * @param remaining the other members
 * @param problems what ended the restart early, each with the way out
 */
public record RestartOutcome(ExitCode exitCode, List<String> restarted, List<String> remaining, List<String> problems) {

    public RestartOutcome {
        restarted = List.copyOf(restarted);
        remaining = List.copyOf(remaining);
        problems = List.copyOf(problems);
    }

    /** The field names are those of {@code restart --json}, and a later release reads them from a running {@code up}. */
    public ObjectNode toJson() {
        ObjectNode json = Json.object().put("exitCode", exitCode.status());
        restarted.forEach(json.putArray("restarted")::add);
        remaining.forEach(json.putArray("remaining")::add);
        problems.forEach(json.putArray("problems")::add);
        return json;
    }

    static RestartOutcome of(JsonNode json) {
        ExitCode exitCode = Stream.of(ExitCode.values())
                .filter(code -> code.status() == json.path("exitCode").asInt(-1))
                .findFirst()
                .orElse(ExitCode.FAILED);
        return new RestartOutcome(
                exitCode, texts(json, "restarted"), texts(json, "remaining"), texts(json, "problems"));
    }

    private static List<String> texts(JsonNode json, String field) {
        return json.path(field).valueStream().map(JsonNode::asText).toList();
    }

    /** Says what was done, and what is left to do. */
    public String text() {
        String done =
                restarted.isEmpty() ? "No member was restarted." : "Restarted " + String.join(", ", restarted) + ".";
        if (exitCode == ExitCode.DONE) {
            return done + " The grid is ready.";
        }
        String left = restarted.isEmpty() || remaining.isEmpty()
                ? ""
                : " Not restarted: " + String.join(", ", remaining) + ".";
        return problems.isEmpty()
                ? "The restart was interrupted. " + done + left + " './grid restart' starts it again."
                : done + left + "\n- " + String.join("\n- ", problems);
    }
}
