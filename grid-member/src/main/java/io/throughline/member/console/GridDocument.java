package io.throughline.member.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.internal.ShardReport;
import io.throughline.mapstore.internal.ShardReport.OtherReceiver;
import io.throughline.mapstore.internal.ShardReport.Standby;
import io.throughline.mapstore.internal.ShardReport.Writer;
import io.throughline.mapstore.internal.WalArchive;
import io.throughline.mapstore.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code /console/grid.json}. Its fields are public: they are in docs/public/console.txt, and are only added.
 *
 * @param name the grid's
 * @param by address of the member that answers
 * @param durability as in throughline.yaml
 * @param promise what is true of an acknowledged write with that durability
 * @param time in milliseconds since 1970
 * @param members by name; each has the fields of {@link MemberFigures}, and {@code ageMillis}
 * @param events of all members, by time
 */
record GridDocument(
        String name,
        String by,
        String durability,
        String promise,
        long time,
        long sampleSeconds,
        List<ObjectNode> members,
        List<Shard> shards,
        long routesVersion,
        @Nullable MoveFigures move,
        List<Event> events) {

    /**
     * @param reason why it is not writable; if it is writable, a warning or empty
     * @param partitions whose rows it has
     * @param nodes that throughline.yaml names, so that one is missing where fewer standbys are connected
     * @param writers addresses of the members that may write
     * @param ageMillis of standbys, writers and archive; negative if its primary never answered
     */
    record Shard(
            String name,
            boolean writable,
            String reason,
            String primary,
            int partitions,
            int nodes,
            boolean replicationVisible,
            List<Standby> standbys,
            List<OtherReceiver> otherReceivers,
            List<String> writers,
            Archive archive,
            long ageMillis) {

        static Shard of(ShardHealth health, int partitions, int nodes, ShardLooks.Look look) {
            ShardReport report = look.report();
            return new Shard(
                    health.shard(),
                    health.writable(),
                    health.reason(),
                    health.primary(),
                    partitions,
                    nodes,
                    report != null && report.replicationVisible(),
                    report == null ? List.of() : report.standbys(),
                    report == null ? List.of() : report.otherReceivers(),
                    report == null
                            ? List.of()
                            : report.writers().stream()
                                    .filter(writer -> writer.fencedAt() == null)
                                    .map(Writer::address)
                                    .toList(),
                    Archive.of(look.archive()),
                    look.ageMillis());
        }
    }

    /** @param lastAt in milliseconds since 1970; null if the primary knows of no archived file */
    record Archive(String state, String lastFile, @Nullable Long lastAt, String reason) {

        static Archive of(WalArchive archive) {
            Instant at = archive.lastAt();
            return new Archive(
                    archive.state().name().toLowerCase(Locale.ROOT),
                    archive.lastFile(),
                    at == null ? null : at.toEpochMilli(),
                    archive.reason());
        }
    }

    /** As the page of this member itself shows it: it has just been asked. */
    static ObjectNode member(MemberFigures figures) {
        return Json.MAPPER.<ObjectNode>valueToTree(figures).put("ageMillis", 0);
    }

    static ObjectNode member(OtherMembers.Answer answer) {
        MemberFigures figures = answer.figures();
        ObjectNode member = figures == null
                ? Json.MAPPER.valueToTree(MemberFigures.unknown(answer.identity(), answer.address()))
                : Json.MAPPER.valueToTree(figures);
        return member.put("state", answer.state()).put("ageMillis", answer.ageMillis());
    }

    /**
     * Each thing once, though several members saw it; and what the shards remember of writers that were fenced.
     *
     * @param seen by each member. What one saw twice has happened twice, however soon.
     */
    static List<Event> merged(List<List<Event>> seen, Map<String, ShardLooks.Look> looks) {
        List<List<Event>> told = new ArrayList<>(seen);
        looks.values().forEach(look -> {
            ShardReport report = look.report();
            if (report != null) {
                List<Event> fenced = new ArrayList<>();
                report.writers().forEach(writer -> fence(writer, fenced));
                told.add(fenced);
            }
        });
        List<Event> merged = new ArrayList<>();
        for (List<Event> events : told) {
            List<Event> others = new ArrayList<>(merged);
            for (Event event : events) {
                others.stream()
                        .filter(event::isSameAs)
                        .min(Comparator.comparingLong(other -> Math.abs(other.time() - event.time())))
                        .ifPresentOrElse(others::remove, () -> merged.add(event));
            }
        }
        merged.sort(Comparator.comparingLong(Event::time));
        return merged.subList(Math.max(0, merged.size() - Events.MOST), merged.size());
    }

    private static void fence(Writer writer, List<Event> events) {
        var fencedAt = writer.fencedAt();
        if (fencedAt != null && !writer.left() && !writer.address().isEmpty()) {
            events.add(new Event(
                    fencedAt.toEpochMilli(),
                    "fenced",
                    writer.address(),
                    "was fenced: it was silent or lost, and may no longer write"));
        }
    }
}
