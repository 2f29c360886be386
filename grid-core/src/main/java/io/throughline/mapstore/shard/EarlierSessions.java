package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What a shard's primary knows about resilient clients of release 0.2.0 or earlier. Each keeps a session there, under an
 * {@code application_name} that later releases do not use.
 *
 * @param addresses where such sessions come from, or null if there are none
 * @param lasting whether one has lasted longer than that of a client which is refused at its start
 * @param sinceRestartForSwitch if a table with rows has become plain, the time since the last server start before that
 */
public record EarlierSessions(
        @Nullable String addresses,
        boolean lasting,
        @Nullable Duration sinceRestartForSwitch) {

    /** PostgreSQL hides the address and the start of another role's session. sql/expiry/plain_writers.sql writes the comment. */
    private static final String QUERY = """
            SELECT string_agg(DISTINCT coalesce(host(client_addr), 'backend ' || pid), ', '),
                   bool_or(backend_start IS NULL OR backend_start < now() - interval '5 seconds'),
                   (SELECT (extract(epoch FROM now()) - max(substring(obj_description(oid, 'pg_constraint') FROM 'Unix time (\\d{1,12})')::bigint))::bigint
                    FROM pg_constraint WHERE conname = 'writer_needs_semantics_plain')
            FROM pg_stat_activity
            WHERE datname = current_database() AND split_part(application_name, ' - ', 1) = 'throughline client'""";

    public static EarlierSessions on(Connection connection) throws SQLException {
        return Queries.prepared(connection, QUERY).one(row -> {
            Long seconds = row.getObject(3, Long.class);
            return new EarlierSessions(
                    row.getString(1), row.getBoolean(2), seconds == null ? null : Duration.ofSeconds(seconds));
        });
    }
}
