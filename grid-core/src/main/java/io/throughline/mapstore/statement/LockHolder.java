package io.throughline.mapstore.statement;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A session that has locked what others wait for. Members may see all of it, by pg_read_all_stats; without that right PostgreSQL shows the
 * process, user and application of other users' sessions only.
 *
 * @param address null where it is on the shard's own machine, or not shown
 * @param seconds since its transaction began; null where that is not shown
 * @param commits whether its commit waits for the standbys: it is no forgotten one
 */
public record LockHolder(
        int pid,
        @Nullable String user,
        @Nullable String application,
        @Nullable String address,
        @Nullable String state,
        @Nullable Long seconds,
        boolean commits) {

    /** The columns of {@link TableLocks#HOLDERS}. */
    static LockHolder of(ResultSet row) throws SQLException {
        return new LockHolder(
                row.getInt("pid"),
                row.getString("usename"),
                row.getString("application_name"),
                row.getString("address"),
                row.getString("state"),
                (Long) row.getObject("seconds"),
                row.getBoolean("commits"));
    }

    @Override
    public String toString() {
        List<String> more = new ArrayList<>();
        add(more, "user ", user);
        add(more, "application ", application);
        add(more, "from ", address);
        add(more, "", commits ? "its commit waits for the standbys" : state);
        if (seconds != null) {
            more.add("in a transaction for " + seconds + " s");
        }
        return "session " + pid + " (" + String.join(", ", more) + ")";
    }

    private static void add(List<String> words, String name, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            words.add(name + value);
        }
    }
}
