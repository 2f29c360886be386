package io.throughline.mapstore.table;

import java.sql.Connection;
import java.sql.SQLException;

/** Tells a shard's own rows of {@code entries} from the copies and leftovers of a move, by the shard's own routes. */
public final class ServedRows {

    /** A statement that names the routes fails before {@code shards enable}. Asking this within another query saves a round trip. */
    public static final String SHARDS_ARE_FIXED = "to_regclass('throughline.routes') IS NULL";

    /** The condition on a shard that cannot have other rows. */
    public static final String ALL = "true";

    /** The condition on a shard that has routes. A snapshot from before {@code shards enable} finds their table empty. */
    public static final String BY_ROUTES = "(SELECT served FROM throughline.routes)[partition + 1] IS NOT FALSE";

    private ServedRows() {}

    /** Returns a condition on the column {@code partition}, which reads the routes in the snapshot of its statement. */
    public static String condition(Connection connection) throws SQLException {
        return Sql.of("SELECT (" + SHARDS_ARE_FIXED + ")::int").number(connection) > 0 ? ALL : BY_ROUTES;
    }
}
