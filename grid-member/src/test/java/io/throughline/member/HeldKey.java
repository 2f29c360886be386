package io.throughline.member;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A key that a test holds, so that whoever would put it hangs in the database. A mere lock of its row would not do: nobody waits for that
 * for long.
 */
public final class HeldKey implements AutoCloseable {

    /** It switches lock_timeout off, and outlasts statement_timeout, which fires only once. */
    private static final String WAIT_FOR_EVER = """
            CREATE OR REPLACE FUNCTION kv.wait_for_ever() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0 AS $$
            BEGIN
                PERFORM pg_advisory_xact_lock_shared(hashtext(NEW.key));
                RETURN NEW;
            EXCEPTION WHEN query_canceled THEN
                PERFORM pg_advisory_xact_lock_shared(hashtext(NEW.key));
                RETURN NEW;
            END $$;
            CREATE OR REPLACE TRIGGER wait_for_ever BEFORE INSERT ON kv.entries
            FOR EACH ROW EXECUTE FUNCTION kv.wait_for_ever()
            """;

    private final Connection holder;

    private HeldKey(Connection holder) {
        this.holder = holder;
    }

    /** In the map kv. */
    public static HeldKey of(SharedGrid grid, String key) throws SQLException {
        Connection holder =
                grid.shards().connect(grid.shards().shard(grid.shardOf(key)).primary());
        try (Statement statement = holder.createStatement()) {
            statement.execute(WAIT_FOR_EVER);
            statement.execute("SELECT pg_advisory_lock(hashtext('" + key + "'))");
        }
        return new HeldKey(holder);
    }

    public boolean isHeld() throws SQLException {
        return !holder.isClosed();
    }

    /** The waiting goes on. Idempotent. */
    public void letGo() throws SQLException {
        holder.close();
    }

    @Override
    public void close() throws SQLException {
        letGo();
    }
}
