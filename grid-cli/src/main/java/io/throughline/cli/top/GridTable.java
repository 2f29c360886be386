package io.throughline.cli.top;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.mapstore.internal.Columns;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lines of a given width from the members' document. */
public final class GridTable {

    /** @param mood of the whole line, which says the same without it */
    public record Line(String text, Mood mood) {}

    /** How a line is coloured, if at all. */
    public enum Mood {
        PLAIN,
        HEAD,
        WELL,
        UNWELL
    }

    /** @param width negative for a text, which stands on the left */
    private record Column(String head, int width, Function<JsonNode, String> value) {

        String cell(String text) {
            return String.format(Locale.ROOT, "%" + width + "s", cut(text, Math.abs(width)));
        }
    }

    private static final int WIDE = 115;
    private static final int NAME_WIDTH = 11;
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    private static final List<Column> MEMBER = List.of(
            new Column("member", -NAME_WIDTH, GridTable::memberName),
            new Column("state", -9, member -> member.path("state").asText()),
            new Column("puts/s", 6, now("puts", 0)),
            new Column("gets/s", 7, now("gets", 0)),
            new Column("mem%", 4, GridTable::fromMemory),
            new Column("p50", 5, now("commitP50Millis", 1)),
            new Column("p95", 5, now("commitP95Millis", 1)),
            new Column("p99", 6, now("commitP99Millis", 1)),
            new Column("batch", 5, now("rowsPerBatch", 1)),
            new Column("queue", 6, GridTable::queue),
            new Column("heap", 4, GridTable::heap));

    private static final List<Column> MORE_OF_MEMBER = List.of(
            new Column("cpu", 5, now("processor", 2)),
            new Column("clients", 7, member -> member.path("clientCount").asText()),
            new Column("address", -21, member -> member.path("address").asText()));

    private static final List<Column> SHARD = List.of(
            new Column("shard", -11, shard -> shard.path("name").asText()),
            new Column("writes", -9, shard -> shard.path("writable").asBoolean() ? "taken" : "none"),
            new Column("primary", -24, shard -> shard.path("primary").asText()),
            new Column("standbys", 8, GridTable::standbys),
            new Column("behind", 9, GridTable::behind));

    private final JsonNode grid;
    private final int width;
    private final ZoneId zone;
    private final List<Line> lines = new ArrayList<>();

    private GridTable(JsonNode grid, int width, ZoneId zone) {
        this.grid = grid;
        this.width = width;
        this.zone = zone;
    }

    /**
     * @param height as many events are shown as there is room for
     * @param zone of the times that are shown
     */
    public static List<Line> of(JsonNode grid, int width, int height, ZoneId zone) {
        GridTable table = new GridTable(grid, width, zone);
        table.head();
        List<Column> columns = width < WIDE
                ? MEMBER
                : Stream.concat(MEMBER.stream(), MORE_OF_MEMBER.stream()).toList();
        table.rows(
                columns,
                grid.path("members"),
                member -> member.path("state").asText().equals("ready"));
        table.rows(SHARD, grid.path("shards"), shard -> shard.path("writable").asBoolean());
        table.changeFeeds();
        table.refusals();
        table.events(height - table.lines.size() - 1);
        return table.lines;
    }

    private void head() {
        long ready = members()
                .filter(member -> member.path("state").asText().equals("ready"))
                .count();
        long writable = grid.path("shards")
                .valueStream()
                .filter(shard -> shard.path("writable").asBoolean())
                .count();
        int members = grid.path("members").size();
        int shards = grid.path("shards").size();
        add(
                grid.path("name").asText() + "  " + time(grid) + "  " + ready + " of " + members + " members ready, "
                        + writable + " of " + shards + " shards take writes",
                ready == members && writable == shards ? Mood.WELL : Mood.UNWELL);
        if (grid.has("promise")) {
            addWrapped(
                    "durability " + grid.path("durability").asText() + ": a write is safe when "
                            + grid.path("promise").asText(),
                    Mood.PLAIN);
        }
        add(
                String.format(
                        Locale.ROOT,
                        "%.0f puts/s, %.0f gets/s%s, %.0f removes/s, %.0f batches sent again",
                        sum("puts"),
                        sum("gets"),
                        shareFromMemory(),
                        sum("removes"),
                        sum("retries")),
                Mood.PLAIN);
        long breakers = heard("breakersOpen");
        add(
                "fallbacks to shards: " + heard("fallbacks") + ", breakers open at clients: " + breakers,
                breakers == 0 ? Mood.PLAIN : Mood.UNWELL);
    }

    /** Of the members that know theirs. */
    private String shareFromMemory() {
        List<JsonNode> known =
                latest().filter(sample -> sample.path("fromMemory").isNumber()).toList();
        double gets = known.stream()
                .mapToDouble(sample -> sample.path("gets").asDouble())
                .sum();
        double fromMemory = known.stream()
                .mapToDouble(sample -> sample.path("gets").asDouble()
                        * sample.path("fromMemory").asDouble())
                .sum();
        return gets == 0 ? "" : String.format(Locale.ROOT, " (%.0f %% from memory)", 100 * fromMemory / gets);
    }

    private void rows(List<Column> columns, JsonNode rows, Function<JsonNode, Boolean> isWell) {
        add("", Mood.PLAIN);
        add(columns.stream().map(column -> column.cell(column.head())).collect(Collectors.joining(" ")), Mood.HEAD);
        for (JsonNode row : rows) {
            boolean well = isWell.apply(row);
            add(
                    columns.stream()
                            .map(column -> column.cell(column.value().apply(row)))
                            .collect(Collectors.joining(" ")),
                    well ? Mood.PLAIN : Mood.UNWELL);
            String reason = row.path("reason").asText();
            if (!reason.isEmpty()) { // Of a shard that takes writes, it is a warning.
                add("  " + reason, Mood.UNWELL);
            }
        }
    }

    /** Shows each shard's feed with the largest lag and the summed counts of all members. */
    private void changeFeeds() {
        Map<String, List<JsonNode>> byShard = members()
                .filter(GridTable::answers)
                .flatMap(member -> member.path("changeFeeds").valueStream())
                .collect(Collectors.groupingBy(feed -> feed.path("shard").asText(), TreeMap::new, Collectors.toList()));
        byShard.forEach((shard, feeds) -> {
            long mismatches = feeds.stream()
                    .mapToLong(feed -> feed.path("mismatches").asLong())
                    .sum();
            add(
                    String.format(
                            Locale.ROOT,
                            "change feed of %s: lag %.1f s, leases ended: %d, mismatches: %d",
                            shard,
                            feeds.stream()
                                    .mapToDouble(feed -> feed.path("lagSeconds").asDouble())
                                    .max()
                                    .orElse(0),
                            feeds.stream()
                                    .mapToLong(feed -> feed.path("leasesEnded").asLong())
                                    .sum(),
                            mismatches),
                    mismatches == 0 ? Mood.PLAIN : Mood.UNWELL);
            feeds.stream()
                    .map(feed -> feed.path("problem").asText())
                    .filter(problem -> !problem.isEmpty())
                    .distinct()
                    .forEach(problem -> addWrapped("  " + problem, Mood.UNWELL));
        });
    }

    private void refusals() {
        Map<String, Long> counts = new TreeMap<>();
        latest().flatMap(sample -> sample.path("refusals").valueStream())
                .forEach(refusal -> counts.merge(
                        refusal.path("code").asText(), refusal.path("count").asLong(), Long::sum));
        if (!counts.isEmpty()) {
            add("", Mood.PLAIN);
            add(
                    "refused in " + grid.path("sampleSeconds").asText() + " s: "
                            + counts.entrySet().stream()
                                    .map(refusal -> refusal.getValue() + " " + refusal.getKey())
                                    .collect(Collectors.joining(", ")),
                    Mood.UNWELL);
        }
    }

    private void events(int room) {
        JsonNode events = grid.path("events");
        if (events.isEmpty() || room < 3) {
            return;
        }
        add("", Mood.PLAIN);
        add("latest events", Mood.HEAD);
        Columns table = new Columns("%s %-10s %s %s");
        for (int back = 1; back <= Math.min(events.size(), room - 2); back++) {
            JsonNode event = events.path(events.size() - back);
            table.add(
                    time(event),
                    event.path("kind").asText(),
                    event.path("subject").asText(),
                    event.path("text").asText());
        }
        table.lines().forEach(line -> add(line, Mood.PLAIN));
    }

    private void add(String text, Mood mood) {
        lines.add(new Line(cut(text.stripTrailing(), width), mood));
    }

    private void addWrapped(String text, Mood mood) {
        int end = text.length() <= width ? -1 : text.lastIndexOf(' ', width);
        if (end <= 2) {
            add(text, mood);
        } else {
            add(text.substring(0, end), mood);
            addWrapped(" " + text.substring(end), mood);
        }
    }

    /** Compose and Kubernetes give all members the same long prefix, so a name that doesn't fit keeps its end. */
    private static String memberName(JsonNode member) {
        String name = member.path("name").asText();
        return name.length() <= NAME_WIDTH ? name : "…" + name.substring(name.length() - NAME_WIDTH + 1);
    }

    /** A text of others may have what would move the cursor. */
    private static String cut(String text, int width) {
        String plain = text.replaceAll("\\p{Cntrl}", " ");
        return plain.length() <= width ? plain : plain.substring(0, width - 1) + "…";
    }

    private String time(JsonNode at) {
        return CLOCK.format(Instant.ofEpochMilli(at.path("time").asLong()).atZone(zone));
    }

    private Stream<JsonNode> members() {
        return grid.path("members").valueStream();
    }

    private Stream<JsonNode> latest() {
        return members().filter(GridTable::answers).map(GridTable::sample);
    }

    private double sum(String field) {
        return latest().mapToDouble(sample -> sample.path(field).asDouble()).sum();
    }

    /** Every member hears what clients report. One that has just started takes a client's whole total as new, so the oldest is asked. */
    private long heard(String field) {
        return members()
                .filter(GridTable::answers)
                .max(Comparator.comparingLong(
                        member -> member.path("uptimeMillis").asLong()))
                .map(member -> sample(member).path(field).asLong())
                .orElse(0L);
    }

    /** What a member did last is no news of one that has gone. */
    private static boolean answers(JsonNode member) {
        String state = member.path("state").asText();
        return state.equals("ready") || state.equals("not-ready");
    }

    private static JsonNode sample(JsonNode member) {
        JsonNode samples = member.path("samples");
        return samples.path(samples.size() - 1);
    }

    private static Function<JsonNode, String> now(String field, int decimals) {
        return member -> {
            JsonNode value = sample(member).path(field);
            return answers(member) && value.isNumber()
                    ? String.format(Locale.ROOT, "%." + (value.asDouble() < 100 ? decimals : 0) + "f", value.asDouble())
                    : "-";
        };
    }

    private static String fromMemory(JsonNode member) {
        JsonNode share = sample(member).path("fromMemory");
        return answers(member) && share.isNumber() ? Math.round(100 * share.asDouble()) + "" : "-";
    }

    private static String queue(JsonNode member) {
        JsonNode sample = sample(member);
        return answers(member)
                ? Long.toString(sample.path("waitingWrites").asLong()
                        + sample.path("waitingLoads").asLong()
                        + sample.path("waitingLocked").asLong())
                : "-";
    }

    private static String heap(JsonNode member) {
        double most = member.path("heapMaxBytes").asDouble();
        return answers(member) && most > 0
                ? Math.round(100 * sample(member).path("heapBytes").asDouble() / most) + "%"
                : "-";
    }

    private static String standbys(JsonNode shard) {
        return shard.path("replicationVisible").asBoolean(true)
                ? Integer.toString(shard.path("standbys").size())
                : "-";
    }

    /** Members report a lag that they can't see as -1. */
    private static String behind(JsonNode shard) {
        long bytes = shard.path("standbys")
                .valueStream()
                .mapToLong(standby -> standby.path("lagBytes").asLong())
                .max()
                .orElse(-1);
        if (bytes < 0) {
            return "-";
        }
        return bytes < 10_000 ? bytes + " B" : bytes / 1_000 + " kB";
    }
}
