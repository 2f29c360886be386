package io.throughline.mapstore.internal;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who follows a shard's primary and who may write to it, as that primary says.
 *
 * @param primary {@code host:port}
 * @param replicationVisible false if the role lacks pg_read_all_stats, or the server cannot list its receivers; both lists are empty then
 * @param standbys the physical standbys that are connected to it
 * @param otherReceivers whatever else receives its WAL
 * @param writers members that may write, and those that lately lost that right
 */
public record ShardReport(
        String shard,
        String primary,
        boolean replicationVisible,
        List<Standby> standbys,
        List<OtherReceiver> otherReceivers,
        List<Writer> writers,
        WalArchive archive,
        BaseBackup backup) {

    public ShardReport {
        standbys = List.copyOf(standbys);
        otherReceivers = List.copyOf(otherReceivers);
        writers = List.copyOf(writers);
    }

    /**
     * @param name by which it connects
     * @param address {@code host:port} as in throughline.yaml, or else the IP address that it connects from
     * @param streaming whether it has caught up with what was written before it connected
     * @param sync its part in a commit, as {@code sync_state} has it in {@code pg_stat_replication}
     * @param missingBytes of the primary's log that it doesn't have on disk yet; -1 if the primary does not tell its position
     * @param lagBytes of the primary's log that its queries don't show yet; -1 in the same case
     */
    public record Standby(
            String name, String address, boolean streaming, String sync, long missingBytes, long lagBytes) {}

    /**
     * A receiver of the WAL that could not take over from the primary.
     *
     * @param address the IP address that it connects from
     * @param kind {@code archiver}, {@code subscriber} or {@code base-backup}
     */
    public record OtherReceiver(String name, String address, String kind, String sync) {}

    /**
     * @param address where the member listens, {@code host:port}; empty if it never wrote here
     * @param fencedAt when it lost its right to write, on the shard's clock; null if it has it
     * @param left whether it gave it up itself, as it left
     */
    public record Writer(String address, @Nullable Instant fencedAt, boolean left) {}
}
