package io.throughline.admin.move;

import io.throughline.admin.inspection.DataFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.stream.Stream;

/** Lets a receiver recover from a move that does not fit on its disk. */
final class DiskRoom {

    private static final int ROWS_OF_A_PAGE = 22;
    private static final long LEAST_PAGES = 32;
    private static final long MOST_PAGES = 16_384;

    /** VACUUM needs a page of the free space map for about every 32 MiB. */
    private static final long BYTES_FOR_A_PAGE = 16 << 20;

    /** This is two segments of WAL. A server that cannot write its WAL stops. */
    private static final long LEAST_FREE_BYTES = 32 << 20;

    /** A step goes to the table, the index and the WAL, perhaps of three servers on one disk. */
    private static final int STEPS_OF_ROOM = 10;

    private DiskRoom() {}

    /** Fails shortly before the disk is full, if the receiver is on this machine. SQL cannot tell the free space of any other. */
    static void requireRoom(Session receiver, long stepBytes) throws SQLException {
        long free = receiver.query(
                        "SELECT pg_backend_pid(), inet_client_port()", row -> freeBytes(row.getLong(1), row.getInt(2)))
                .get(0);
        if (free < LEAST_FREE_BYTES + STEPS_OF_ROOM * stepBytes) {
            throw new SQLException(
                    receiver.shard() + " has only " + (free >> 20) + " MiB of space left", Retries.DISK_FULL);
        }
    }

    private static long freeBytes(long session, int callingPort) {
        try {
            Path data = DataFolder.of(session, callingPort);
            return Stream.of(data, data.resolve("pg_wal"))
                    .map(Path::toFile)
                    .filter(folder -> folder.getTotalSpace() > 0)
                    .mapToLong(File::getUsableSpace)
                    .min()
                    .orElse(Long.MAX_VALUE);
        } catch (IOException notVisible) {
            return Long.MAX_VALUE;
        }
    }

    /** After a move that succeeds, the reserve stays for the next one. */
    static void reserve(Session receiver, Move move) throws SQLException {
        long missing = Math.min(MOST_PAGES, LEAST_PAGES + move.bytes() / BYTES_FOR_A_PAGE)
                - receiver.number("SELECT pg_relation_size('throughline.move_reserve') / 8192");
        receiver.execute("INSERT INTO throughline.move_reserve SELECT generate_series(1, ?)", missing * ROWS_OF_A_PAGE);
    }

    /** Does nothing while pg_dump holds the table. */
    static void release(Session session) throws SQLException {
        session.execute(
                "DO $$ BEGIN TRUNCATE throughline.move_reserve; EXCEPTION WHEN lock_not_available THEN NULL; END $$");
    }
}
