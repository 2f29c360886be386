package io.throughline.mapstore.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What {@code where} and {@code audit} see of an expired row. No member runs, so nothing purges it. */
@ExtendWith(SharedShards.class)
class ExpiredRowLookUpTest {

    @Test
    void an_expired_row_shows_its_value_and_its_time_but_is_no_entry(GridDatabase database) throws SQLException {
        GridConfig config = database.config(database.yaml() + "  codes: {value-format: text, entry-ttl: row}\n");
        SchemaMigration.migrate(config);
        Table table = Tables.of(config.map("codes").orElseThrow());
        Table.Audit audit = table.audit(List.of(), false, key -> 0);
        database.execute("shard-1", """
                INSERT INTO codes.entries (key, partition, value, written_at, expires_at)
                VALUES ('k', 0, 'v', now(), 'infinity')""");
        try (Connection connection = database.connect("shard-1")) {
            RowSummary permanent = table.lookUp(connection, "k", 10).orElseThrow();
            AuditedRow before = audit.page(connection, null, 1).get(0);
            database.execute("shard-1", "UPDATE codes.entries SET expires_at = '2001-01-01Z'");
            RowSummary expired = table.lookUp(connection, "k", 10).orElseThrow();
            AuditedRow after = audit.page(connection, null, 1).get(0);

            assertThat(permanent).returns(null, RowSummary::expiresAt).returns(false, RowSummary::expired);
            assertThat(expired)
                    .returns(Instant.parse("2001-01-01T00:00:00Z"), RowSummary::expiresAt)
                    .returns(true, RowSummary::expired)
                    .returns("v", RowSummary::value);
            assertThat(before.entry().present()).isTrue();
            assertThat(after.entry().present()).isFalse();
            assertThat(after.sameAs(before))
                    .as("a standby with another expiry time differs")
                    .isFalse();
        }
    }
}
