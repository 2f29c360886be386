package io.throughline.cli.top;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.cli.top.GridTable.Line;
import io.throughline.cli.top.GridTable.Mood;
import io.throughline.mapstore.config.Durability;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class GridTableTest {

    /** One member that works, one that was lost while it did, and one that was asked for several keys at a time only. */
    private static final String GRID = """
            {"name": "throughline", "time": 3723000, "sampleSeconds": 5,
             "members": [
               {"name": "member-1", "address": "127.0.0.1:5701", "state": "ready", "heapMaxBytes": 1000, "clientCount": 2,
                "samples": [{"puts": 1234.4, "gets": 100, "removes": 0, "fromMemory": 0.98, "rowsPerBatch": 12.34,
                             "commitP50Millis": 1.25, "commitP95Millis": 3, "commitP99Millis": 1503.7, "retries": 0,
                             "waitingWrites": 3, "waitingLoads": 4, "waitingLocked": 0, "heapBytes": 250, "processor": 0.5,
                             "fallbacks": 41, "breakersOpen": 2,
                             "refusals": [{"code": "VALUE_TOO_LARGE", "count": 7}]}]},
               {"name": "member-2", "address": "127.0.0.1:5702", "state": "gone", "samples": [{"puts": 999, "gets": 999, "fallbacks": 999}]},
               {"name": "member-3", "address": "127.0.0.1:5703", "state": "ready", "heapMaxBytes": 1000, "uptimeMillis": 9,
                "samples": [{"puts": 0, "gets": 900, "fromMemory": null, "heapBytes": 10, "fallbacks": 42, "breakersOpen": 2}]}],
             "shards": [{"name": "shard-1", "writable": false, "reason": "no primary answers: \\u001b[2Jconnection refused, and more that nobody can read at once",
                         "primary": "", "standbys": []}],
             "events": [{"time": 3600000, "kind": "joined", "subject": "127.0.0.1:5701", "text": "joined the grid"},
                        {"time": 3661000, "kind": "left", "subject": "127.0.0.1:5702", "text": "left the grid, or was lost"}]}
            """;

    private static List<Line> lines(int width, int height) throws JsonProcessingException {
        return GridTable.of(new ObjectMapper().readTree(GRID), width, height, ZoneOffset.UTC);
    }

    private static String text(List<Line> lines) {
        return String.join("\n", lines.stream().map(Line::text).toList());
    }

    @Test
    void it_says_what_safe_means_and_shows_a_warning_but_no_figures_that_nobody_can_see()
            throws JsonProcessingException {
        JsonNode grid = new ObjectMapper().readTree("""
                {"durability": "provider", "promise": "%s",
                 "shards": [{"name": "shard-1", "writable": true, "reason": "a warning", "replicationVisible": false, "standbys": []},
                            {"name": "shard-2", "writable": true, "standbys": [{"lagBytes": -1}]}]}
                """.formatted(Durability.PROVIDER.promise()));

        assertThat(text(GridTable.of(grid, 80, 100, ZoneOffset.UTC)).replaceAll("\\s+", " "))
                .contains("durability provider: a write is safe when " + Durability.PROVIDER.promise())
                .endsWith("shard-1 taken - - a warning shard-2 taken 1 -");
    }

    @Test
    void it_fits_80_columns_and_shows_no_old_figures_of_a_member_that_is_gone() throws JsonProcessingException {
        List<Line> lines = lines(80, 100);

        assertThat(lines).allSatisfy(line -> assertThat(line.text()).hasSizeLessThanOrEqualTo(80));
        assertThat(text(lines)).isEqualTo("""
                throughline  01:02:03  2 of 3 members ready, 0 of 1 shards take writes
                1234 puts/s, 1000 gets/s (98 % from memory), 0 removes/s, 0 batches sent again
                fallbacks to shards: 42, breakers open at clients: 2

                member      state     puts/s  gets/s mem%   p50   p95    p99 batch  queue heap
                member-1    ready       1234     100   98   1.3   3.0   1504  12.3      7  25%
                member-2    gone           -       -    -     -     -      -     -      -    -
                member-3    ready          0     900    -     -     -      -     -      0   1%

                shard       writes    primary                  standbys    behind
                shard-1     none                                      0         -
                  no primary answers:  [2Jconnection refused, and more that nobody can read at …

                refused in 5 s: 7 VALUE_TOO_LARGE

                latest events
                01:01:01 left       127.0.0.1:5702 left the grid, or was lost
                01:00:00 joined     127.0.0.1:5701 joined the grid""");
        assertThat(lines.get(2).mood()).as("a member is slow").isEqualTo(Mood.UNWELL);
        assertThat(lines.get(6).mood()).as("a member is gone").isEqualTo(Mood.UNWELL);
    }

    @Test
    void long_names_of_members_keep_the_end_that_tells_them_apart() throws JsonProcessingException {
        String containers = GRID.replace("\"member-", "\"throughline-member-");

        assertThat(text(GridTable.of(new ObjectMapper().readTree(containers), 80, 100, ZoneOffset.UTC)))
                .contains("…e-member-1 ready", "…e-member-3 ready");
    }

    @Test
    void a_wide_terminal_shows_more_and_a_low_one_fewer_events() throws JsonProcessingException {
        assertThat(text(lines(120, 18))).contains("127.0.0.1:5701", "clients").endsWith("left the grid, or was lost");
        assertThat(text(lines(80, 13))).doesNotContain("events");
    }

    @Test
    void a_shards_change_feed_has_the_largest_lag_and_each_problem() throws JsonProcessingException {
        JsonNode grid = new ObjectMapper().readTree("""
                {"members": [
                  {"state": "ready", "changeFeeds": [{"shard": "s", "lagSeconds": 1.5, "leasesEnded": 2, "mismatches": 0, "problem": ""}]},
                  {"state": "ready", "changeFeeds": [{"shard": "s", "lagSeconds": 9, "leasesEnded": 3, "mismatches": 1, "problem": "cut"}]},
                  {"state": "gone", "changeFeeds": [{"shard": "s", "lagSeconds": 99}]}]}
                """);

        assertThat(text(GridTable.of(grid, 80, 100, ZoneOffset.UTC)))
                .endsWith("change feed of s: lag 9.0 s, leases ended: 5, mismatches: 1\n  cut");
    }
}
