package io.throughline.admin.move;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.StepwiseMove;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.table.SqlTerms;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Two shards with routes and rows, and no member. */
final class MovingGrid {

    static final String ONE = "shard-1";
    static final String TWO = "shard-2";

    final GridDatabase database;
    final GridConfig config;

    MovingGrid(GridDatabase database, String maps) throws SQLException {
        this.database = database;
        this.config = database.config(database.yaml(database.hosts()) + maps);
        SchemaMigration.migrate(config);
        StepwiseMove.enable(database, config);
    }

    MigrationConfig owner() {
        return SchemaMigration.ownerOf(config, null);
    }

    Mover mover(MoveOptions options) {
        return new Mover(config, owner(), options);
    }

    Mover mover() {
        return mover(MoveOptions.DEFAULT);
    }

    List<MoveResult> drain(String shard, MoveOptions options) {
        return mover(options).run(mover(options).planDrain(shard));
    }

    List<MoveResult> drain(String shard) {
        return drain(shard, MoveOptions.DEFAULT);
    }

    /** Returns options that run something once, when the phase begins. */
    static MoveOptions at(MoveState.Phase wanted, Executable action) {
        AtomicBoolean done = new AtomicBoolean();
        return MoveOptions.DEFAULT.withListener(new MoveListener() {
            @Override
            public void progress(Move move, MoveState.Phase phase, long rowsDone) {
                if (phase == wanted && !done.getAndSet(true)) {
                    assertThatCode(action::execute).doesNotThrowAnyException();
                }
            }
        });
    }

    int partition(String key) {
        return KeyPartition.of(key, config.partitions());
    }

    String insert(String... keys) {
        return Stream.of(keys)
                .map(key -> "(" + SqlTerms.literal(key) + ", " + partition(key) + ", 'v', now())")
                .collect(joining(", ", "INSERT INTO kv.entries (key, partition, value, written_at) VALUES ", ";"));
    }

    /** The result does not depend on the order of the columns. */
    List<String> rows(String shard, String table) {
        return database.query(shard, "SELECT md5(to_jsonb(row)::text) FROM " + table + " AS row ORDER BY 1");
    }

    void assertNoTrace() {
        assertThat(database.sum("""
                SELECT (SELECT count(*) FROM throughline.move) + (SELECT count(*) FROM throughline.move_note)
                    + (SELECT count(*) FROM pg_trigger WHERE tgname LIKE 'throughline_move%' AND tgenabled <> 'D')""")).isZero();
    }
}
