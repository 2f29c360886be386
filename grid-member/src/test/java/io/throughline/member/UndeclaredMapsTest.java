package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.YamlClientConfigBuilder;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.localmembers.MemberProcess;
import io.throughline.member.GridFolder.MemberConfig;
import io.throughline.member.config.HazelcastYaml;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedGrid.Once.class)
@Tag("slow")
class UndeclaredMapsTest {

    private static final String DATABASE = "undeclared";

    private final SharedGrid grid;

    UndeclaredMapsTest(SharedGrid grid) {
        this.grid = grid;
    }

    @Test
    void a_misspelt_map_is_refused_and_the_others_go_on() {
        IMap<String, String> misspelt = grid.client().getMap("KV");
        assertThatThrownBy(() -> misspelt.put("k", "v"))
                .isInstanceOf(HazelcastException.class)
                .hasMessageContaining("[REFUSED MAP_UNDECLARED]")
                .hasMessageContaining("did you mean kv?");

        String key = grid.freshKey();
        grid.client().getMap("kv").put(key, "v");
        assertThat(grid.sqlOf(key).one("SELECT value FROM kv.entries WHERE key = ?", key))
                .isEqualTo("v");
    }

    @Test
    void where_nothing_was_chosen_log_health_and_metrics_name_a_map_that_only_hazelcast_yaml_has() throws Exception {
        for (var shard : grid.shards().shards()) {
            grid.sql(shard.name()).update("CREATE DATABASE " + DATABASE + " OWNER throughline_owner");
        }
        GridFolder folder = GridFolder.create(1);
        folder.writeConfig(new MemberConfig(
                folder.configDirectory(),
                DATABASE,
                grid.shards(),
                folder.memberAddresses(),
                yaml -> yaml.replace("\n  map:\n", "\n  map:\n    orders: {backup-count: 2}\n")));
        Path throughlineYaml = folder.configDirectory().resolve("throughline.yaml");
        Files.writeString(
                throughlineYaml,
                Files.readString(throughlineYaml)
                        .replace("undeclared-maps: refuse", "members: 1")
                        .replace("kv: {", "kv: {initial-load: all, "));

        try (MemberProcess member = folder.member(1).start().awaitReady(PATIENCE)) {
            HazelcastInstance client = clientOf(folder);
            assertThatThrownBy(() -> client.getMap("orders").put("k", "v"))
                    .hasMessageContaining("[REFUSED MAP_UNDECLARED]");
            client.shutdown();

            await().untilAsserted(() ->
                    assertThat(ready(member).findPath("undeclared")).hasToString("[\"orders\"]"));
            assertThat(ready(member).path("ready").asBoolean()).isTrue();
            // What else a member shows that is ready.
            await().untilAsserted(() -> assertThat(ready(member).findPath("maps"))
                    .hasToString("[{\"map\":\"kv\",\"entries\":0,\"percent\":100,\"ended\":true,\"remark\":\"\"}]"));
            assertThat(Scrape.of(member.healthUrl()).sum("throughline_maps_undeclared"))
                    .isEqualTo(1);
            assertThat(Files.readString(member.log())).containsPattern("orders +no +It is refused");
        } finally {
            folder.close();
        }
    }

    private static HazelcastInstance clientOf(GridFolder folder) {
        byte[] yaml = HazelcastYaml.forClientsOf(folder.memberAddresses()).getBytes(StandardCharsets.UTF_8);
        return HazelcastClient.newHazelcastClient(new YamlClientConfigBuilder(new ByteArrayInputStream(yaml)).build());
    }

    private static JsonNode ready(MemberProcess member) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(member.healthUrl().resolve("/health/ready"))
                .build();
        return new ObjectMapper()
                .readTree(HttpClient.newHttpClient()
                        .send(request, BodyHandlers.ofString())
                        .body());
    }
}
