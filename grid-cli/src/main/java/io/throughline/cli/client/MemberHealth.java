package io.throughline.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.member.pages.MemberPages;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a member says of itself.
 *
 * @param serves whether it takes writes of the shards that are well: it has joined, and hears a majority
 * @param strangers why what others of its cluster acknowledge is on no shard, else empty
 * @param reason why it isn't ready, or why its health can't be seen; else empty
 * @param undeclaredMaps that it refuses, or that a member of 0.6.0 keeps in memory
 * @param writableShards the shards that it can write to
 * @param mapsOutOfService why it refuses a map, by the map's name
 * @param security null if the member runs without it, or does not tell
 */
public record MemberHealth(
        boolean ready,
        boolean serves,
        String strangers,
        String reason,
        List<String> undeclaredMaps,
        List<String> writableShards,
        Map<String, String> mapsOutOfService,
        @Nullable Security security) {

    /** @param certificatesEnd when the first of the certificates in use expires */
    public record Security(String mode, Instant certificatesEnd) {}

    private static final String REFUSED = "it refused to start: ";

    public static MemberHealth refused(String reason) {
        return notReady(REFUSED + reason);
    }

    public boolean refusedToStart() {
        return reason.startsWith(REFUSED);
    }

    public static MemberHealth notReady(String reason) {
        return new MemberHealth(false, false, "", reason, List.of(), List.of(), Map.of(), null);
    }

    public static MemberHealth of(MemberPages member) {
        try {
            JsonNode answer = member.json(MemberPages.READINESS);
            boolean ready = answer.path("ready").asBoolean();
            if (answer.size() == 1) {
                return new MemberHealth(
                        ready, ready, "", "it tells no details without a login", List.of(), List.of(), Map.of(), null);
            }
            JsonNode security = answer.findParent("certificatesEnd");
            return new MemberHealth(
                    ready,
                    check(answer, "joined").isEmpty()
                            && check(answer, "majority").isEmpty(),
                    check(answer, "strangers"),
                    ready ? "" : answer.path("reason").asText("it gives no reason"),
                    answer.findPath("undeclared")
                            .valueStream()
                            .map(JsonNode::asText)
                            .toList(),
                    answer.path("checks")
                            .valueStream()
                            .filter(check -> check.path("details").has("primary")
                                    && check.path("ok").asBoolean())
                            .map(check -> check.path("name").asText())
                            .toList(),
                    answer.findPath("outOfService")
                            .propertyStream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey, map -> map.getValue().asText())),
                    security == null
                            ? null
                            : new Security(
                                    security.path("mode").asText(),
                                    Instant.ofEpochMilli(
                                            security.path("certificatesEnd").asLong())));
        } catch (MemberPages.NotOffered e) {
            return new MemberHealth(
                    true, true, "", String.valueOf(e.getMessage()), List.of(), List.of(), Map.of(), null);
        } catch (IOException e) {
            return notReady("it does not answer (" + e.getMessage() + ")");
        }
    }

    /** Whether it counts as ready only because it is in the cluster. */
    public boolean unseen() {
        return ready && !reason.isEmpty();
    }

    /** Why this check of the member's isn't well; empty where it is, or where the member has none yet. */
    private static String check(JsonNode answer, String name) {
        return answer.path("checks")
                .valueStream()
                .filter(check -> check.path("name").asText().equals(name))
                .map(check -> check.path("reason").asText())
                .findFirst()
                .orElse("");
    }
}
