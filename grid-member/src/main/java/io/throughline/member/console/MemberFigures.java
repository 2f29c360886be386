package io.throughline.member.console;

import io.throughline.mapstore.FeedStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member tells of itself: its part of {@code /console/grid.json}, by the same names (docs/operations/monitoring.md#the-data). Other members read it, too,
 * those of later versions among them, so fields are only added.
 *
 * @param health URL at which this member answers for the whole grid
 * @param time in milliseconds since 1970, by this member's clock
 * @param state {@code ready} or {@code not-ready}
 * @param reason why it isn't ready, else empty
 * @param partitions that it owns
 * @param clients that are connected to it, {@value #MOST_CLIENTS} at most
 * @param samples by time
 * @param events that it saw happen, by time
 * @param changeFeeds one for each shard that has a map with {@code outside-writes: seen-at-once}
 * @param security null if the member runs without the block {@code security}
 */
record MemberFigures(
        String name,
        String address,
        String health,
        String version,
        long time,
        String state,
        String reason,
        long uptimeMillis,
        long heapMaxBytes,
        int processors,
        List<Partitions> partitions,
        List<MapFigures> maps,
        int clientCount,
        List<ClientFigures> clients,
        List<Sample> samples,
        List<Event> events,
        List<FeedStatus> changeFeeds,
        @Nullable SecurityFigures security) {

    static final int MOST_CLIENTS = 50;

    MemberFigures {
        partitions = List.copyOf(partitions);
        maps = List.copyOf(maps);
        clients = List.copyOf(clients);
        samples = List.copyOf(samples);
        events = List.copyOf(events);
        changeFeeds = List.copyOf(changeFeeds);
    }

    record Partitions(String shard, int owned) {}

    /** @param entries that are in this member's memory, without the copies of other members' */
    record MapFigures(String name, long entries, long bytes) {}

    /** @param type as Hazelcast has it: {@code JVM}, {@code PYH} for Python, … */
    record ClientFigures(String id, String name, String type, String address) {}

    /** Of a member that never told any. */
    static MemberFigures unknown(MemberIdentity identity, String address) {
        return new MemberFigures(
                identity.name(),
                address,
                identity.health(),
                identity.version(),
                0,
                "unknown",
                "",
                0,
                0,
                0,
                List.of(),
                List.of(),
                0,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null);
    }

    MemberFigures with(List<Sample> otherSamples) {
        return new MemberFigures(
                name,
                address,
                health,
                version,
                time,
                state,
                reason,
                uptimeMillis,
                heapMaxBytes,
                processors,
                partitions,
                maps,
                clientCount,
                clients,
                otherSamples,
                events,
                changeFeeds,
                security);
    }
}
