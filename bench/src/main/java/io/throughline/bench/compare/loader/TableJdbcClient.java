package io.throughline.bench.compare.loader;

import io.throughline.bench.compare.peers.Customer;
import io.throughline.bench.compare.peers.CustomerTable;
import io.throughline.bench.load.format.KeyForm;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Sends each put or get as one statement to the table of ten columns.
 *
 * @param connections the size of the pool
 */
record TableJdbcClient(DataSource pool, CustomerTable table, int connections) implements BlockingClient {

    @Override
    public int threads(int callers) {
        return Math.min(callers, connections);
    }

    @Override
    public @Nullable Object perform(Call call) throws SQLException {
        long id = (Long) KeyForm.LONG.key(call.name());
        try (Connection connection = pool.getConnection()) {
            if (call.kind() == Call.Kind.GET) {
                return table.selectNote(connection, id);
            }
            table.upsert(connection, Customer.of(id, call.value()));
            return null;
        }
    }
}
