package io.throughline.mapstore.writer;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

/**
 * A session that waits for its sender inside a transaction, as sql/shard/V10__stalled_senders.sql lists it.
 *
 * @param mark stays the same for as long as the session makes no visible progress
 * @param retries whether the sender repeats its work by itself after it has lost the session
 * @param writes whether the transaction has written or locked a row
 * @param waited the time since the session's last message
 */
record WaitingSender(
        String mark, String description, boolean retries, boolean writes, Duration waited, Outcome outcome) {

    enum Outcome {
        WAITING,
        ENDED,
        DENIED
    }

    static WaitingSender of(ResultSet row) throws SQLException {
        return new WaitingSender(
                row.getString("mark"),
                row.getString("description"),
                row.getBoolean("retries"),
                row.getBoolean("writes"),
                Duration.ofMillis(row.getLong("waited_millis")),
                Outcome.valueOf(row.getString("outcome")));
    }
}
