package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.map.IMap;
import io.throughline.localmembers.MemberProcess;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.internal.ShardReport.OtherReceiver;
import io.throughline.member.console.MoveFigures;
import io.throughline.member.console.SecurityFigures;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(SharedGrid.Once.class)
class ConsoleTest {

    private final HttpClient http = HttpClient.newHttpClient();
    private final SharedGrid grid;

    ConsoleTest(SharedGrid grid) {
        this.grid = grid;
    }

    /** Of this grid's own members: those that other tests had in it are told for a quarter of an hour. */
    private Stream<JsonNode> ownMembers(JsonNode told) {
        List<String> own = grid.members().stream().map(MemberProcess::address).toList();
        return children(told.path("members"))
                .filter(member -> own.contains(member.path("address").asText()));
    }

    private List<String> states(JsonNode told) {
        return ownMembers(told).map(member -> member.path("state").asText()).toList();
    }

    @Test
    void any_member_tells_of_the_whole_grid() {
        JsonNode told =
                await().until(() -> document(2, ""), each -> states(each).equals(List.of("ready", "ready", "ready")));

        assertThat(told.path("by").asText()).isEqualTo(grid.member(2).address());
        assertThat(told.path("members").findValuesAsText("owned").stream()
                        .mapToInt(Integer::parseInt)
                        .sum())
                .isEqualTo(271);
        for (JsonNode shard : told.path("shards")) {
            String name = shard.path("name").asText();
            assertThat(shard.path("primary").asText())
                    .isEqualTo(grid.shards().shard(name).primary().address());
            assertThat(shard.path("standbys")).hasSize(2);
            assertThat(texts(shard.path("writers")))
                    .containsExactlyInAnyOrderElementsOf(
                            grid.members().stream().map(MemberProcess::address).toList());
        }
    }

    @Test
    @Tag("faults")
    void a_member_that_has_left_in_order_is_missed_only_while_the_grid_lacks_one(@TempDir Path home) {
        try (MemberProcess spare = MemberProcess.builder(grid.configDirectory())
                .name("spare")
                .home(home)
                .heap("256m")
                .systemProperty("throughline.max.silence.seconds", "11")
                .jvmOption("-XX:TieredStopAtLevel=1")
                .start()) {
            spare.awaitReady(PATIENCE);
            await().until(() -> statesOf("spare"), List.of("ready")::equals);

            spare.terminate();
            await().until(() -> statesOf("spare"), List::isEmpty);
            assertThat(document(1, "").path("events").findValuesAsText("text"))
                    .contains("left the grid after handing its partitions over");

            grid.member(3).terminate();
            await().until(() -> statesOf("member-3"), List.of("gone")::equals);
        } finally {
            grid.restore();
        }
    }

    private List<String> statesOf(String name) {
        return children(document(1, "").path("members"))
                .filter(member -> member.path("name").asText().equals(name))
                .map(member -> member.path("state").asText())
                .toList();
    }

    @Test
    void what_clients_do_is_in_the_samples() {
        IMap<String, String> kv = grid.client().getMap("kv");
        long begin = document(1, "").path("time").asLong();
        String key = grid.freshKey();

        await().untilAsserted(() -> {
            kv.set(key, "v");
            kv.get(key);
            List<JsonNode> samples = samples(document(1, "?since=" + begin));
            assertThat(samples)
                    .anyMatch(sample -> sample.path("puts").asDouble() > 0
                            && sample.path("rowsPerBatch").asDouble() > 0
                            && sample.path("commitP99Millis").asDouble() > 0);
            assertThat(samples).anyMatch(sample -> sample.path("fromMemory").asDouble() > 0);
        });
    }

    @Test
    void a_refusal_is_counted_by_its_code() {
        // Each member's next sample may still count another test's refusal.
        String sinceNow = "?since=" + document(3, "").path("time").asLong();
        long begin = await().until(
                        () -> document(3, sinceNow),
                        told -> ownMembers(told)
                                .allMatch(member -> member.path("samples").size() > 1))
                .path("time")
                .asLong();
        for (int i = 0; i < 3; i++) {
            grid.client()
                    .getMap("documents")
                    .setAsync(grid.freshKey(), "no JSON")
                    .exceptionally(refused -> null);
        }

        await().untilAsserted(() -> assertThat(samples(document(3, "?since=" + begin)).stream()
                        .flatMap(sample -> children(sample.path("refusals")))
                        .filter(refusals -> refusals.path("code").asText().startsWith("VALUE_"))
                        .mapToInt(refusals -> refusals.path("count").asInt())
                        .sum())
                .isEqualTo(3));
    }

    @Test
    void a_keys_place_is_its_row_and_the_members_that_have_it() {
        String key = grid.freshKey() + " <b>ä&x</b>";
        grid.client().getMap("kv").set(key, "secret");

        JsonNode place = json(get(2, "/console/where.json?map=kv&key=" + URLEncoder.encode(key, UTF_8)));

        assertThat(place.path("key").asText()).isEqualTo(key);
        assertThat(place.path("owner").asText()).isEqualTo(grid.ownerOf(key).address());
        assertThat(texts(place.path("copies")))
                .hasSize(2)
                .doesNotContain(grid.ownerOf(key).address());
        assertThat(place.path("inMemory").asBoolean()).isTrue();
        assertThat(place.path("shard").asText()).isEqualTo(grid.shardOf(key));
        assertThat(place.path("bytes").asInt()).isEqualTo(6);
        assertThat(place.path("value").isNull()).isTrue();
        assertThat(get(2, "/console/where.json?map=KV&key=a"))
                .returns(404, HttpResponse::statusCode)
                .satisfies(answer -> assertThat(answer.body()).contains("did you mean kv?"));
    }

    @ParameterizedTest
    @CsvSource({"longs, +0900042", "integers, 900042", "uuids, {0F8FAD5B-D9CB-469F-A165-708677289500}"})
    void a_key_is_read_in_the_format_of_its_map(String map, String typed) {
        Object key = Map.of(
                        "longs",
                        900_042L,
                        "integers",
                        900_042,
                        "uuids",
                        UUID.fromString("0f8fad5b-d9cb-469f-a165-708677289500"))
                .get(map);
        CachedCopies.setLasting(grid.client().getMap(map), Objects.requireNonNull(key), "typed");
        String page = "/console/where.json?map=" + map + "&key=";

        await().untilAsserted(() -> {
            JsonNode place = json(get(2, page + URLEncoder.encode(typed, UTF_8)));
            assertThat(place.path("partition").asInt())
                    .isEqualTo(grid.client()
                            .getPartitionService()
                            .getPartition(key)
                            .getPartitionId());
            assertThat(place.path("inMemory").asBoolean()).isTrue();
            assertThat(place.path("bytes").asInt()).isEqualTo(5);
        });
        assertThat(get(2, page + "1.000"))
                .returns(400, HttpResponse::statusCode)
                .satisfies(answer -> assertThat(answer.body()).contains("'1.000'", "key-format"));
        grid.client().getMap(map).delete(key);
    }

    @Test
    void a_wrong_query_is_answered_with_what_would_be_right() {
        assertThat(get(1, "/console/grid.json?since=yesterday"))
                .returns(400, HttpResponse::statusCode)
                .returns(
                        "since is \"yesterday\" where milliseconds since 1970 are expected, or 0 for all samples\n",
                        HttpResponse::body);
    }

    @Test
    void it_has_every_field_that_is_promised_and_no_other() throws IOException {
        TreeSet<String> fields = new TreeSet<>();
        // This grid is not secure. SecureMemberTest has one that is.
        collect(
                "members.security.",
                new ObjectMapper().valueToTree(new SecurityFigures("", 0, List.of(), 0, 0)),
                fields);
        collect("move.", new ObjectMapper().valueToTree(new MoveFigures("", "", 0, "", 0, 0, 0, false)), fields);
        // This grid's shards have no such receiver. ConsoleDurabilityTest has one on the page.
        collect("shards.otherReceivers.", new ObjectMapper().valueToTree(new OtherReceiver("", "", "", "")), fields);
        await().untilAsserted(() -> {
            grid.client()
                    .getMap("documents")
                    .setAsync(grid.freshKey(), "no JSON")
                    .exceptionally(refused -> null);
            collect("", document(1, "?since=0"), fields);
            collect("structures.", json(get(1, "/console/structures.json")), fields);
            collect("where.", json(get(1, "/console/where.json?map=kv&key=a")), fields);
            assertThat(fields)
                    .as("Edit docs/public/console.txt, as docs/reference/compatibility.md allows.")
                    .containsExactlyElementsOf(Files.readAllLines(Path.of("../docs/public/console.txt")));
        });
    }

    private static void collect(String path, JsonNode node, Set<String> fields) {
        if (node.isArray()) {
            node.forEach(item -> collect(path, item, fields));
        }
        node.properties().forEach(field -> {
            String name = path + field.getKey();
            fields.add(name);
            collect(name + ".", field.getValue(), fields);
        });
    }

    private static List<JsonNode> samples(JsonNode told) {
        return children(told.path("members"))
                .flatMap(member -> children(member.path("samples")))
                .toList();
    }

    private static List<String> texts(JsonNode array) {
        return children(array).map(JsonNode::asText).toList();
    }

    private static Stream<JsonNode> children(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    private JsonNode document(int number, String query) {
        return json(get(number, "/console/grid.json" + query));
    }

    private static JsonNode json(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        try {
            return new ObjectMapper().readTree(answer.body());
        } catch (IOException e) {
            throw new AssertionError(answer.body(), e);
        }
    }

    private HttpResponse<String> get(int number, String path) {
        URI uri = grid.member(number).healthUrl().resolve(path);
        try {
            return http.send(HttpRequest.newBuilder(uri).timeout(PATIENCE).build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
