package io.throughline.mapstore.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.attempt.AttemptOutcome;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PendingWriteTest {

    private static final Table KV = Tables.of(GridMapConfig.withDefaults("kv", ValueFormat.TEXT, "kv", 1 << 20));

    /**
     * Where only a backup has moved, an attempt that was stored runs again at the same owner. If that has no room for it then, "refused" would
     * be its client's answer: it asks the shard only where the key has another owner.
     */
    @Test
    void an_attempt_that_may_have_been_stored_by_an_earlier_run_is_not_refused() {
        PendingWrite again = new PendingWrite(
                new RowWrite(
                        RowAddress.of(Verb.PUT, KV, "k", 7, "shard-1"), new ColumnValue("v", 1), new Attempt(1, 2)),
                Duration.ofSeconds(1));
        assertThat(again.neverSent()).isInstanceOf(RefusedException.class);
        again.mayBeMigrationRetry();
        assertThat(again.neverSent()).isInstanceOf(UnknownOutcomeException.class);
        assertThat(BatchFailures.notTaken(again, AttemptOutcome.AHEAD)).isInstanceOf(RefusedException.class);
    }
}
