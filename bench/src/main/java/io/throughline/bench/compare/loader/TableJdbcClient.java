package io.throughline.bench.compare.loader;

import io.throughline.bench.compare.peers.Customer;
import io.throughline.bench.compare.peers.CustomerTable;
import io.throughline.bench.load.format.KeyForm;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Sends each put or get as one statement to the table of ten columns.
 *
 * @param connections the size of the pool
 */
record TableJdbcClient(DataSource pool, CustomerTable table, int connections) implements BlockingClient {

    @Override
    public List<Lane> lanes(int inFlight) {
        return List.of(new Lane(ANY, Math.min(inFlight, connections), 1));
    }

    @Override
    public int shardOf(String key) {
        return 0;
    }

    @Override
    public List<? extends @Nullable Object> perform(List<Call> calls) throws SQLException {
        Call call = calls.get(0);
        long id = (Long) KeyForm.LONG.key(call.name());
        try (Connection connection = pool.getConnection()) {
            if (call.kind() == Call.Kind.GET) {
                return Collections.singletonList(table.selectNote(connection, id));
            }
            table.upsert(connection, Customer.of(id, call.value()));
            return Collections.singletonList(null);
        }
    }
}
