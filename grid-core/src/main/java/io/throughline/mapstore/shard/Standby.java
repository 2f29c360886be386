package io.throughline.mapstore.shard;

import io.throughline.mapstore.routing.RoutesTable;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One host of a shard, with some open connections while it is a standby. Thread-safe, but for what opens and closes them. */
final class Standby {

    private static final Logger log = LoggerFactory.getLogger(Standby.class);

    /** Of the pauses, which double from two milliseconds on: a commit takes a moment to arrive, also where all is well. */
    private static final int LONGEST_PAUSE = 10;

    /** A table that is locked on the primary is locked here too. */
    private static final String SESSION = "SET lock_timeout = '100ms'";

    private static final String WHOSE = "SELECT shard FROM throughline.grid";

    private final String shard;
    private final String host;
    private final DataSource source;
    private final int size;
    private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();
    private final Queue<Connection> discarded = new ConcurrentLinkedQueue<>();
    private int open;
    private boolean strange;
    private volatile int refusals;
    private volatile long pausesUntil = System.nanoTime();

    /** @param source opens connections to this host if it is a standby */
    Standby(String shard, String host, DataSource source, int size) {
        this.shard = shard;
        this.host = host;
        this.source = source;
        this.size = size;
    }

    String host() {
        return host;
    }

    /** Opens what is missing, and says whether any is open. Takes its time. */
    boolean connect() {
        closeAll(discarded);
        try {
            while (open < size) {
                Connection connection = source.getConnection();
                open++;
                try (Statement statement = connection.createStatement()) {
                    statement.execute(SESSION);
                    verify(statement);
                    idle.add(connection);
                } catch (SQLException e) {
                    discarded.add(connection);
                    throw e;
                }
            }
        } catch (SQLException e) {
            log.debug("{} is no standby, or doesn't answer", host, e);
        }
        return open > discarded.size();
    }

    /** Of another shard it would lack the rows, however much it has replayed. */
    private void verify(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery(WHOSE)) {
            String found = row.next() ? row.getString(1).replace(RoutesTable.UPGRADE_NOTICE, "") : "no shard of a grid";
            if (!found.equals(shard)) {
                if (!strange) {
                    log.warn("{} belongs to {}; correct shards.{}.hosts in throughline.yaml", host, found, shard);
                }
                strange = true;
                throw new SQLException("it belongs to " + found);
            }
            strange = false;
        }
    }

    /** When none is on loan. Takes its time. */
    void close() {
        closeAll(discarded);
        closeAll(idle);
    }

    private void closeAll(Queue<Connection> connections) {
        for (Connection connection = connections.poll(); connection != null; connection = connections.poll()) {
            open--;
            try {
                connection.close();
            } catch (SQLException e) {
                log.debug("closing a connection to {}", host, e);
            }
        }
    }

    boolean isReady() {
        return !idle.isEmpty() && System.nanoTime() - pausesUntil >= 0;
    }

    /** Null where all are on loan. */
    @Nullable
    StandbyConnection borrow() {
        Connection connection = idle.poll();
        return connection == null ? null : new StandbyConnection(this, connection);
    }

    void giveBack(Connection connection) {
        idle.add(connection);
    }

    /** With those that are idle: what one of them met, the others would meet too. */
    void discard(Connection lent, String why) {
        log.info("no loads go to {} for a while: {}", host, why);
        for (Connection each = lent; each != null; each = idle.poll()) {
            discarded.add(each);
        }
    }

    void upToDate() {
        refusals = 0;
    }

    void behind() {
        int now = Math.min(refusals + 1, LONGEST_PAUSE);
        refusals = now;
        pausesUntil = System.nanoTime() + (1_000_000L << now);
    }
}
