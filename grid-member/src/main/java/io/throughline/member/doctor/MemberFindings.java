package io.throughline.member.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Turns the figures that members report (docs/operations/monitoring.md#the-data) into findings. It does no input or output. */
final class MemberFindings {

    private static final Set<String> ANSWERING = Set.of("ready", "not-ready");
    private static final int KEY_BYTES = 20;

    /** The size of a value that is assumed while the cache is empty. */
    private static final int USUAL_BYTES = 200;

    /** What Java doesn't count of -Xmx: a part of it is always empty, for the survivors of a collection. */
    private static final double LEFT_OUT = 0.1;

    private final JsonNode grid;
    private final List<Finding> findings = new ArrayList<>();

    private MemberFindings(JsonNode grid) {
        this.grid = grid;
    }

    static String subject(String address) {
        return "member at " + address;
    }

    /**
     * @param puts a second that the grid is to hold; 0 for what it does now
     * @param copies of each entry
     */
    static List<Finding> of(JsonNode grid, double puts, Duration timeToLive, int copies) {
        MemberFindings found = new MemberFindings(grid);
        Set<String> versions = new TreeSet<>();
        found.answering().forEach(member -> versions.add(member.path("version").asText()));
        CacheSize needed = found.load(puts, timeToLive, copies);
        for (JsonNode member : grid.path("members")) {
            if (ANSWERING.contains(member.path("state").asText())) {
                found.judge(member, versions, needed);
            } else if (!member.path("state").asText().equals("gone")) {
                found.findings.add(new Finding(
                                Level.BREAKS_PROMISE,
                                subject(member.path("address").asText()),
                                "answer",
                                "is in the cluster and tells nothing ("
                                        + member.path("state").asText()
                                        + "): it hangs, or runs without grid-member. Its log says more; where it hangs, end it")
                        .withoutCheckOf("a member that did not answer"));
            }
        }
        return found.findings;
    }

    /** By how many milliseconds each member's clock is ahead of that of the one that was asked. */
    static Map<String, Long> clocks(JsonNode grid) {
        Map<String, Long> clocks = new LinkedHashMap<>();
        new MemberFindings(grid)
                .answering()
                .forEach(member -> clocks.put(
                        subject(member.path("address").asText()),
                        member.path("time").asLong()
                                + member.path("ageMillis").asLong()
                                - grid.path("time").asLong()));
        return clocks;
    }

    private Stream<JsonNode> answering() {
        return answering(grid);
    }

    static Stream<JsonNode> answering(JsonNode grid) {
        return grid.path("members")
                .valueStream()
                .filter(member -> ANSWERING.contains(member.path("state").asText()));
    }

    private void judge(JsonNode member, Set<String> versions, CacheSize load) {
        if (member.path("state").asText().equals("not-ready")) {
            add(
                    member,
                    Level.BREAKS_PROMISE,
                    "ready",
                    "isn't: " + member.path("reason").asText()
                            + ". Mend what is told of its shards and of other members; else its log says more");
        }
        String version = member.path("version").asText();
        add(
                member,
                versions.size() == 1 ? Level.FINE : Level.COSTS_SPEED,
                "version",
                version
                        + (versions.size() == 1
                                ? ""
                                : ", where the grid has " + String.join(" and ", versions)
                                        + ": end the rolling upgrade, one member after the other"));
        long heap = member.path("heapMaxBytes").asLong();
        boolean fits = heap * (1 + LEFT_OUT) >= load.heapOfOneMember();
        add(
                member,
                fits ? Level.FINE : Level.COSTS_SPEED,
                "memory",
                String.format(
                        Locale.ROOT,
                        "its heap has %,d MiB, and %,.0f entries/s of %,d bytes need %,d MiB%s",
                        heap >> 20,
                        load.entriesPerSecond(),
                        load.entryBytes(),
                        load.heapOfOneMember() >> 20,
                        fits
                                ? ". This is an estimate from the first map's time to live, and --puts names another load"
                                : ": it evicts entries before they expire, so more gets wait for a shard. Start members with"
                                        + " -Xmx" + (load.heapOfOneMember() >> 20) + "m, or './grid up --heap'"));
    }

    /** What is put, and what is loaded after a miss. */
    private CacheSize load(double puts, Duration timeToLive, int copies) {
        double now = answering()
                .map(member ->
                        member.path("samples").path(member.path("samples").size() - 1))
                .mapToDouble(sample -> sample.path("puts").asDouble()
                        + sample.path("gets").asDouble()
                                * (1 - sample.path("fromMemory").asDouble(1)))
                .sum();
        List<JsonNode> maps =
                answering().flatMap(member -> member.path("maps").valueStream()).toList();
        long entries =
                maps.stream().mapToLong(map -> map.path("entries").asLong()).sum();
        long bytes = maps.stream().mapToLong(map -> map.path("bytes").asLong()).sum();
        long value =
                entries == 0 ? USUAL_BYTES : Math.max(0, bytes / entries - KEY_BYTES - CacheSize.ENTRY_OVERHEAD_BYTES);
        return new CacheSize(
                Math.max(1, puts > 0 ? puts : now),
                timeToLive,
                KEY_BYTES,
                (int) Math.min(value, Integer.MAX_VALUE),
                copies,
                CacheSize.DEFAULT_HEADROOM,
                Math.max(copies, (int) answering().count()));
    }

    private void add(JsonNode member, Level level, String check, String text) {
        findings.add(new Finding(level, subject(member.path("address").asText()), check, text));
    }
}
