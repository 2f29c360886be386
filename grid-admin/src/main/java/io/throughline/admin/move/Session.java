package io.throughline.admin.move;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.statement.CheckedCommit;
import io.throughline.mapstore.table.ChangeNotes;
import io.throughline.mapstore.table.Sql;
import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyOut;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection to a shard's primary. It never reconnects, so all that it has committed is there for as long as it works. Not thread-safe. */
final class Session implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Session.class);

    /** Checksums need the same text for a value on all shards. */
    private static final String SETTINGS = """
            SET throughline.mover = on; SET lock_timeout = '5s'; SET statement_timeout = 0; SET idle_session_timeout = 0;
            SET idle_in_transaction_session_timeout = '1min'; SET max_parallel_workers_per_gather = 0; SET enable_sort = off;
            SET TimeZone = 'UTC'; SET IntervalStyle = postgres; SET default_statistics_target = 10;
            """ + ChangeNotes.OF_MEMBER;

    private static final String SEES_STANDBYS = "SELECT pg_has_role('pg_read_all_stats', 'usage')";
    private static final int BUFFER_BYTES = 64 << 10;

    @FunctionalInterface
    interface Call<T> {
        T on(Connection connection) throws SQLException;
    }

    @FunctionalInterface
    interface Sink {
        void accept(byte[] message) throws SQLException;
    }

    private final String shard;
    private final Connection connection;
    private @Nullable Connection witness;
    private boolean copying;

    Session(String shard, DataSource primary) throws SQLException {
        this.shard = shard;
        try {
            this.connection = primary.getConnection();
        } catch (SQLException failure) {
            throw named(failure);
        }
        try {
            execute(SETTINGS);
        } catch (SQLException failure) {
            close();
            throw failure;
        }
    }

    String shard() {
        return shard;
    }

    /** The owner of the tables usually cannot tell a standby from an archiver, but the members' role can. */
    void addWitness(DataSource asMember) throws SQLException {
        if (witness != null || holds(SEES_STANDBYS)) {
            return;
        }
        String server = "SELECT pg_postmaster_start_time()";
        Session other = new Session(shard, asMember);
        try {
            if (!other.texts(server).equals(texts(server))) {
                close();
                throw Retries.passing(shard + " has got another primary");
            }
            if (other.holds(SEES_STANDBYS)) {
                witness = other.connection;
            }
        } finally {
            if (witness == null) {
                other.close();
            }
        }
    }

    void commit(CheckedCommit checks) throws SQLException {
        Optional<String> doubt = call(open -> checks.commit(open, witness));
        if (doubt.isPresent()) {
            throw Retries.passing(shard + ": " + doubt.get());
        }
    }

    /** A failure gets the shard's name. */
    <T> T call(Call<T> call) throws SQLException {
        try {
            return call.on(connection);
        } catch (SQLException failure) {
            throw named(failure);
        }
    }

    private SQLException named(SQLException failure) {
        // The lines after the first can show a whole row.
        String said = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
        return new SQLException(shard + ": " + said, failure.getSQLState(), failure);
    }

    void execute(String sql, Object... parameters) throws SQLException {
        update(sql, parameters);
    }

    /** Returns how many rows the first statement has changed. */
    long update(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = prepare(sql, parameters)) {
            statement.execute();
            return statement.getLargeUpdateCount();
        } catch (SQLException failure) {
            throw named(failure);
        }
    }

    /** Runs a statement that may be silent for longer than the socket timeout. */
    long updatePatiently(String sql) throws SQLException {
        int usual = connection.getNetworkTimeout();
        connection.setNetworkTimeout(Runnable::run, (int) Duration.ofMinutes(15).toMillis());
        try {
            return update(sql);
        } finally {
            if (!connection.isClosed()) {
                connection.setNetworkTimeout(Runnable::run, usual);
            }
        }
    }

    <T> List<T> query(String sql, Queries.RowMapper<T> mapper, Object... parameters) throws SQLException {
        return call(open -> Queries.prepared(open, sql, parameters).list(mapper));
    }

    List<String> texts(String sql, Object... parameters) throws SQLException {
        return query(sql, row -> row.getString(1), parameters);
    }

    long number(String sql, Object... parameters) throws SQLException {
        return query(sql, row -> row.getLong(1), parameters).get(0);
    }

    boolean holds(String sql, Object... parameters) throws SQLException {
        return query(sql, row -> row.getBoolean(1), parameters).contains(true);
    }

    private PreparedStatement prepare(String sql, Object... parameters) throws SQLException {
        Sql statement = Sql.of(sql);
        Stream.of(parameters).forEach(statement::with);
        return statement.prepare(connection);
    }

    /** Hands over a query's rows one at a time, in the binary format of COPY. */
    void stream(String query, Sink sink) throws SQLException {
        CopyOut out = call(open ->
                open.unwrap(PGConnection.class).getCopyAPI().copyOut("COPY (" + query + ") TO STDOUT (FORMAT binary)"));
        copying = true;
        for (byte[] message = next(out); message != null; message = next(out)) {
            sink.accept(message);
        }
        copying = false;
    }

    private byte @Nullable [] next(CopyOut out) throws SQLException {
        try {
            return out.readFromCopy();
        } catch (SQLException failure) {
            throw named(failure);
        }
    }

    record Copied(long rows, long bytes) {}

    /** Inserts the rows of another session's query, and holds at most one large row at a time. */
    Copied fill(String tableAndColumns, Session from, String query) throws SQLException {
        CopyIn in = call(open -> open.unwrap(PGConnection.class)
                .getCopyAPI()
                .copyIn("COPY " + tableAndColumns + " FROM STDIN (FORMAT binary)"));
        copying = true;
        ByteArrayOutputStream buffer = new ByteArrayOutputStream(2 * BUFFER_BYTES);
        AtomicLong bytes = new AtomicLong();
        from.stream(query, message -> {
            buffer.writeBytes(message);
            if (buffer.size() >= BUFFER_BYTES) {
                bytes.addAndGet(send(buffer, in));
            }
        });
        bytes.addAndGet(send(buffer, in));
        long rows = call(open -> in.endCopy());
        copying = false;
        return new Copied(rows, bytes.get());
    }

    /** A socket's timeout does not cover writes, and a frozen server would block this one for ever. */
    private int send(ByteArrayOutputStream buffer, CopyIn in) throws SQLException {
        byte[] bytes = buffer.toByteArray();
        buffer.reset();
        CompletableFuture<Boolean> sent = new CompletableFuture<>();
        var unused = sent.orTimeout(connection.getNetworkTimeout(), TimeUnit.MILLISECONDS)
                .exceptionally(late -> {
                    abort(connection);
                    return false;
                });
        try {
            in.writeToCopy(bytes, 0, bytes.length);
            in.flushCopy();
            return bytes.length;
        } catch (SQLException failure) {
            throw named(failure);
        } finally {
            sent.complete(true);
        }
    }

    /** Rolls back what a failure has left open. If that is not possible, it closes the session and returns false. */
    boolean recover() {
        try {
            if (!copying && (witness == null || !witness.isClosed())) {
                execute("ROLLBACK");
                return true;
            }
        } catch (SQLException failure) {
            log.debug("The session on {} is lost", shard, failure);
        }
        close();
        return false;
    }

    private void abort(Connection open) {
        try {
            open.abort(Runnable::run);
        } catch (SQLException failure) {
            log.debug("Aborting a connection to {} failed", shard, failure);
        }
    }

    @Override
    public void close() {
        if (copying) {
            abort(connection);
        }
        try (connection) {
            if (witness != null) {
                witness.close();
            }
        } catch (SQLException failure) {
            log.debug("Closing a connection to {} failed", shard, failure);
        }
    }
}
