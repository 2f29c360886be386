package io.throughline.mapstore.schema;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What holds for a shard's whole database and for the members' role in it. */
public final class DatabaseCheck {

    private static final Logger log = LoggerFactory.getLogger(DatabaseCheck.class);

    private static final String STATE = """
            SELECT current_user, rolsuper, current_setting('server_encoding')
            FROM pg_roles
            WHERE rolname = current_user
            """;

    private final Consumer<String> remark;

    /** @param remark told what a member starts with nevertheless */
    public DatabaseCheck(Consumer<String> remark) {
        this.remark = remark;
    }

    /** For a member that starts, which has a log. */
    static DatabaseCheck logging(String shard) {
        return new DatabaseCheck(remark -> log.warn("{}: {}", shard, remark));
    }

    public List<String> on(Connection connection) throws SQLException {
        List<String> reasons = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(STATE)) {
            row.next();
            String role = row.getString(1);
            if (!row.getString(3).equals("UTF8")) {
                reasons.add(
                        "its database has encoding " + row.getString(3)
                                + "; expected UTF8, as a key or a text may hold any character. Give the grid a database with ENCODING 'UTF8'");
            }
            if (row.getBoolean(2)) {
                remark.accept("role " + role + " is a superuser; members need to read and write rows, nothing else."
                        + " Run as another one: ALTER ROLE \"" + role + "\" NOSUPERUSER");
            }
        }
        return reasons;
    }
}
