package io.throughline.mapstore.internal;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An unfinished move. Every shard records it, and the mover updates it about once a second.
 *
 * @param rowsDone counts from 0 in each phase
 * @param silence the time since the mover's last sign of life, on the shard's clock
 */
public record MoveState(
        String source,
        String receiver,
        List<Integer> partitions,
        Phase phase,
        long rowsDone,
        long rowsExpected,
        Duration silence) {

    /** After this silence, a mover counts as stalled or gone. */
    public static final Duration LONGEST_SILENCE = Duration.ofMinutes(1);

    private static final String READ = """
            SELECT source, receiver, partitions, phase, rows_done, rows_expected,
                greatest(0, extract(epoch FROM clock_timestamp() - seen_at) * 1000)::bigint
            FROM throughline.move""";

    /** The phases in their order. A move that is taken up again before its switch begins with the first. */
    public enum Phase {
        CHECKING,
        COPYING,
        COMPARING,
        SWITCHING,
        CLEANING
    }

    public MoveState {
        partitions = List.copyOf(partitions);
    }

    /** Every role may call this, also before {@code shards enable}. */
    public static Optional<MoveState> read(Connection connection) throws SQLException {
        if (!Queries.plain(connection, "SELECT WHERE to_regclass('throughline.move') IS NOT NULL")
                .hasRows()) {
            return Optional.empty();
        }
        return Queries.plain(connection, READ)
                .first(row -> new MoveState(
                        row.getString(1),
                        row.getString(2),
                        List.of((Integer[]) row.getArray(3).getArray()),
                        Phase.valueOf(row.getString(4)),
                        row.getLong(5),
                        row.getLong(6),
                        Duration.ofMillis(row.getLong(7))));
    }

    public boolean isAbandoned() {
        return silence.compareTo(LONGEST_SILENCE) > 0;
    }
}
