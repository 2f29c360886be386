package io.throughline.admin.move;

import static io.throughline.admin.move.MovingGrid.ONE;
import static io.throughline.admin.move.MovingGrid.TWO;
import static io.throughline.admin.move.MovingGrid.at;
import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import io.throughline.mapstore.internal.MoveState.Phase;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.statement.QuickGuard;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.ValueWatchers;
import io.throughline.mapstore.table.open.Tables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each test begins with all partitions on one shard, and must end with all rows on the shard that serves them. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class MoverTest {

    private static final String KV = "kv.entries";

    private MovingGrid grid;
    private GridDatabase database;
    private String source;
    private String receiver;
    private List<String> expected;

    @BeforeAll
    void prepare(GridDatabase shared) throws SQLException {
        database = shared;
        grid = new MovingGrid(database, "write: {on-degraded: warn}\nmaps: {kv: {value-format: text}}\n");
        grid.drain(TWO);
    }

    @BeforeEach
    void fill() throws SQLException {
        source = serving();
        receiver = other(source);
        write(
                source,
                "DELETE FROM kv.entries; " + grid.insert("a", "b", "c", "d", "e")
                        + "UPDATE kv.entries SET value = NULL, not_before = 7, attempts = '{1,2}' WHERE key = 'e'");
    }

    @AfterEach
    void nothing_is_lost_or_left() throws SQLException {
        grid.assertNoTrace();
        String shard = serving();
        assertThat(grid.rows(shard, KV)).isEqualTo(expected);
        assertThat(grid.rows(other(shard), KV)).isEmpty();
    }

    private String serving() throws SQLException {
        return StepwiseMove.placementOn(database, ONE).shardMap().shardOf(0);
    }

    private static String other(String shard) {
        return shard.equals(ONE) ? TWO : ONE;
    }

    private void write(String shard, String sql) {
        database.execute(shard, sql);
        expected = grid.rows(shard, KV);
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void dieAt(Phase phase) {
        assertThatThrownBy(() -> grid.drain(source, at(phase, () -> {
                    throw new IllegalStateException("killed");
                })))
                .hasMessageContaining("killed");
    }

    /** Runs PL/pgSQL inside one of the mover's transactions. */
    private void trap(String shard, String event, String body) {
        database.execute(
                shard,
                "CREATE FUNCTION kv.trap() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN " + body
                        + "; RETURN NULL; END $$; CREATE TRIGGER trap " + event + " EXECUTE FUNCTION kv.trap()");
    }

    private void removeTrap(String shard) {
        database.execute(shard, "DROP FUNCTION kv.trap CASCADE");
    }

    private CompletableFuture<List<MoveResult>> drainInBackground(MoveOptions options) {
        return CompletableFuture.supplyAsync(() -> grid.drain(source, options), task -> new Thread(task).start());
    }

    @Test
    @Tag("gate")
    void movers_that_die_at_one_step_after_the_other_finish_the_move() throws SQLException {
        for (Phase phase : List.of(Phase.CHECKING, Phase.COPYING, Phase.COMPARING, Phase.SWITCHING)) {
            dieAt(phase);
            write(source, grid.insert(phase.name()));
        }
        dieIn(receiver, "INSERT ON throughline.next_routes");
        dieIn(source, "INSERT ON throughline.routes");
        write(source, "DELETE FROM kv.entries WHERE key = 'a'");
        dieIn(receiver, "INSERT ON throughline.routes");
        assertThatThrownBy(() -> write(source, grid.insert("late")))
                .rootCause()
                .hasMessageContaining("is not on this shard");
        dieAt(Phase.CLEANING);
        write(receiver, grid.insert("late"));
        dieIn(TWO, "DELETE ON throughline.move");

        assertThat(grid.mover().cancel()).isEqualTo(Mover.Cancellation.FINISHED);
        assertThat(serving()).isEqualTo(receiver);
    }

    private void dieIn(String shard, String event) {
        trap(shard, "AFTER " + event, "RAISE 'killed'");
        assertThatThrownBy(() -> grid.drain(source)).hasMessageContaining("killed");
        removeTrap(shard);
    }

    @Test
    void the_notes_of_an_abandoned_move_end_and_the_next_run_copies_only_what_differs() {
        dieAt(Phase.COMPARING);
        write(
                source,
                "SELECT setval('throughline.move_note_id', last_value) FROM throughline.move_note_limit; UPDATE kv.entries SET value = 'w' WHERE key = 'b'");
        assertThat(database.query(source, "SELECT key FROM throughline.move_note"))
                .isEmpty();

        // This throttle makes ranges of two rows.
        assertThat(grid.drain(source, MoveOptions.DEFAULT.withBytesPerSecond(200))
                        .get(0)
                        .rowsCopied())
                .isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("gate")
    void a_stalled_mover_that_was_replaced_harms_nothing(Phase phase) {
        assertThatThrownBy(() -> grid.drain(source, at(phase, () -> {
                    grid.drain(source, MoveOptions.DEFAULT.withTakeOver(true));
                    write(receiver, grid.insert("later"));
                })))
                .hasMessageContaining("Another mover has replaced this one");
    }

    @Test
    @Tag("gate")
    void a_second_mover_is_refused_until_the_first_has_been_silent_for_long() {
        try (Claim first = Claim.take(grid.config, grid.owner(), MoveOptions.DEFAULT)) {
            assertThatThrownBy(() -> grid.mover().cancel())
                    .hasMessageContaining("Another mover is at work: process "
                            + ProcessHandle.current().pid());
            assertThatThrownBy(() -> first.remove(source)).hasMessageContaining("still has 271 partitions");
            List.of(ONE, TWO)
                    .forEach(shard -> database.execute(shard, "UPDATE throughline.mover SET seen_at = 'yesterday'"));
            assertThat(grid.mover().cancel()).isEqualTo(Mover.Cancellation.NO_MOVE);
        }
    }

    @Test
    @Tag("gate")
    void a_switch_that_stalls_lets_the_writers_go_on() {
        trap(
                receiver,
                "AFTER INSERT ON throughline.next_routes",
                "WHILE NOT EXISTS (SELECT FROM throughline.intercepted_map WHERE map = 'go') LOOP PERFORM pg_sleep(0.05); END LOOP");
        CompletableFuture<?> move = drainInBackground(MoveOptions.DEFAULT);
        await().until(() -> !database.query(
                        receiver,
                        "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep' AND datname = current_database()")
                .isEmpty());
        write(source, grid.insert("meanwhile"));
        database.execute(receiver, "INSERT INTO throughline.intercepted_map VALUES ('go')");
        move.join();
        removeTrap(receiver);
    }

    @ParameterizedTest
    @EnumSource(names = {"CHECKING", "SWITCHING"})
    @Tag("gate")
    void a_transaction_that_commits_while_the_mover_waits_for_it_is_not_missed(Phase phase) throws Exception {
        try (Connection open = database.connect(source)) {
            CompletableFuture<Boolean> begun = new CompletableFuture<>();
            CompletableFuture<?> move = drainInBackground(at(phase, () -> {
                execute(open, "BEGIN; " + grid.insert("open"));
                begun.complete(true);
            }));
            resultOf(begun);
            execute(open, """
                    SET statement_timeout = '1min';
                    DO $$ BEGIN WHILE NOT EXISTS (SELECT FROM pg_locks WHERE NOT granted) LOOP PERFORM pg_sleep(0.005); END LOOP; END $$;
                    COMMIT""");
            move.join();
        }
        assertThat(grid.rows(receiver, KV)).containsAll(expected).hasSize(6);
        expected = grid.rows(receiver, KV);
    }

    @Test
    void late_changes_of_other_roles_arrive_with_the_fences_and_schemas() throws SQLException {
        try (Connection old = database.connect(source)) {
            execute(old, "SET ROLE pg_write_all_data; BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
            grid.drain(source, at(Phase.SWITCHING, () -> {
                execute(old, grid.insert("old snapshot") + "COMMIT");
                assertThatThrownBy(() -> write(source, "TRUNCATE kv.entries"))
                        .rootCause()
                        .hasMessageContaining("cannot be truncated");
                assertThatThrownBy(() -> write(receiver, grid.insert("early")))
                        .rootCause()
                        .hasMessageContaining("is not on this shard");
                write(source, """
                        SET session_replication_role = replica;
                        UPDATE kv.entries SET key = 'z', partition = %d WHERE key = 'a';
                        INSERT INTO throughline.writer (member, address, fenced) VALUES (gen_random_uuid(), 'told', true);
                        INSERT INTO throughline.compact_schema VALUES (1, 'told', '{a}', '{INT32}');
                        INSERT INTO throughline.intercepted_map VALUES ('told')""".formatted(grid.partition("z")));
            }));
        }
        assertThat(database.query(receiver, """
                SELECT map FROM throughline.intercepted_map JOIN throughline.compact_schema ON type_name = map
                JOIN throughline.writer ON address = map AND fenced""")).containsExactly("told");
    }

    @Test
    void changes_without_notes_make_the_mover_begin_again() {
        grid.drain(
                source,
                at(
                        Phase.SWITCHING,
                        () -> write(
                                source,
                                "ALTER TABLE kv.entries DISABLE TRIGGER throughline_move; " + grid.insert("unseen")
                                        + "ALTER TABLE kv.entries ENABLE ALWAYS TRIGGER throughline_move")));
        assertThat(grid.rows(receiver, KV)).isEqualTo(expected);
        grid.drain(
                receiver,
                at(
                        Phase.SWITCHING,
                        () -> write(
                                receiver,
                                "SELECT setval('throughline.move_note_id', last_value) FROM throughline.move_note_limit; "
                                        + grid.insert("too many"))));
    }

    @Test
    @Tag("gate")
    void a_wrong_partition_is_refused_also_if_it_is_written_during_the_move() {
        String wrong =
                "INSERT INTO kv.entries (key, partition, written_at) VALUES ('x', " + grid.partition("a") + ", now())";
        String refusal = "the key 'x' has " + grid.partition("a") + " and needs " + grid.partition("x");
        Mover mover = grid.mover(at(Phase.SWITCHING, () -> write(source, wrong)));
        MovePlan plan = mover.planMove(List.of(grid.partition("x"), grid.partition("b")), receiver);

        assertThatThrownBy(() -> mover.run(plan)).hasMessageContaining(refusal);
        assertThat(mover.cancel()).isEqualTo(Mover.Cancellation.UNDONE);
        assertThatThrownBy(() -> mover.run(plan)).hasMessageContainingAll(refusal, "The move was undone");
    }

    @Test
    void rows_that_no_move_has_put_on_the_receiver_are_kept() {
        database.execute(receiver, grid.insert("stray"));
        assertThatThrownBy(() -> grid.drain(source)).hasMessageContaining("no move has put them there");
        try (Claim claim = Claim.take(grid.config, grid.owner(), MoveOptions.DEFAULT)) {
            assertThatThrownBy(() -> claim.remove(receiver)).hasMessageContaining("still has rows in kv.entries");
        }
        assertThat(database.query(receiver, "DELETE FROM kv.entries RETURNING key"))
                .containsExactly("stray");
    }

    @Test
    @Tag("gate")
    void a_step_that_would_not_fit_on_a_local_disk_is_refused() throws SQLException {
        assumeTrue(Files.exists(Path.of("/proc/self/cmdline")), "only Linux shows a server's folder");
        try (Claim claim = Claim.take(grid.config, grid.owner(), MoveOptions.DEFAULT)) {
            assertThatThrownBy(() -> DiskRoom.requireRoom(claim.sessions().on(receiver), 1L << 55))
                    .hasMessageContaining("MiB of space left");
        }
    }

    @Test
    @Tag("gate")
    void a_copy_that_differs_is_not_switched_to() {
        String asMover = "SET SESSION AUTHORIZATION throughline_owner; SET throughline.mover = on; ";
        assertThatThrownBy(() -> grid.drain(
                        source,
                        at(
                                Phase.COMPARING,
                                () -> database.execute(receiver, asMover + "UPDATE kv.entries SET attempts = NULL"))))
                .hasMessageContaining("The checksums of kv.entries differ");
        grid.drain(source);
    }

    @Test
    @Tag("gate")
    void a_plan_names_everything_that_is_in_the_way() {
        List.of(ONE, TWO).forEach(shard -> trap(shard, "AFTER DELETE ON kv.entries", "NULL"));
        assertThat(grid.mover().planDrain(source).warnings())
                .hasSize(2)
                .allMatch(warning -> warning.contains("has the trigger trap"));
        List.of(ONE, TWO).forEach(this::removeTrap);
        trap(receiver, "BEFORE INSERT ON kv.entries FOR EACH ROW", "NULL");
        String owner = "ALTER ROLE throughline_owner IN DATABASE " + database.name();
        database.execute(source, """
                CREATE INDEX by_value ON kv.entries (value); GRANT SELECT ON kv.entries TO pg_monitor;
                CREATE TABLE kv.child (key text COLLATE "C" REFERENCES kv.entries ON DELETE CASCADE);
                CREATE FUNCTION kv.clock_timestamp() RETURNS timestamptz RETURN now() + interval '1 hour';
                """ + owner + " SET search_path = kv, pg_catalog");
        try {
            assertThatThrownBy(() -> grid.mover().planDrain(source))
                    .hasMessageContainingAll(
                            "the trigger trap, which could alter",
                            "lacks the index kv.by_value",
                            "lacks the grant of SELECT ON kv.entries to pg_monitor",
                            "would cascade",
                            "clocks differ");
        } finally {
            database.execute(
                    source,
                    owner
                            + " RESET search_path; DROP TABLE kv.child; DROP INDEX kv.by_value; REVOKE ALL ON kv.entries FROM pg_monitor");
            removeTrap(receiver);
        }
    }

    @Test
    void nothing_is_switched_while_a_member_or_the_standbys_are_missing_on_the_receiver() {
        database.execute(source, """
                WITH added AS (INSERT INTO throughline.writer (member, address, fenced_by) VALUES (gen_random_uuid(), 'slow:5701', gen_random_uuid()) RETURNING member)
                INSERT INTO throughline.writer_seen SELECT member, 'infinity' FROM added""");
        assertThatThrownBy(() -> grid.drain(source, untilItWaitsFor("slow:5701", MoveOptions.DEFAULT)))
                .hasMessageContaining("have not reached " + receiver);
        database.execute(source, "DELETE FROM throughline.writer_seen");
        try {
            assertThatThrownBy(() -> grid.drain(
                            source,
                            untilItWaitsFor(
                                    "replication is off",
                                    at(Phase.SWITCHING, () -> database.standbyNames(receiver, "")))))
                    .hasMessageStartingWith(receiver);
        } finally {
            database.restoreStandbyNames(receiver);
        }
        assertThat(grid.mover().cancel()).isEqualTo(Mover.Cancellation.UNDONE);
    }

    private static MoveOptions untilItWaitsFor(String text, MoveOptions options) {
        return options.withListener(new MoveListener() {
            @Override
            public void progress(Move move, Phase phase, long rowsDone) {
                options.listener().progress(move, phase, rowsDone);
            }

            @Override
            public void waiting(String reason) {
                if (reason.contains(text)) {
                    throw new IllegalStateException(reason);
                }
            }
        });
    }

    @Test
    @Tag("gate")
    void a_shard_that_lags_is_brought_up_to_date_and_one_from_before_its_last_move_is_refused() throws SQLException {
        database.execute(source, "UPDATE throughline.routes SET version = version + 2, id = gen_random_uuid()");
        grid.mover().cancel();
        assertThat(StepwiseMove.placementOn(database, receiver)).isEqualTo(StepwiseMove.placementOn(database, source));

        database.execute(
                receiver,
                "CREATE TABLE kv.saved AS TABLE throughline.routes; UPDATE throughline.routes SET version = 1, id = gen_random_uuid()");
        assertThatThrownBy(grid.mover()::planRebalance).hasMessageContaining("restored from before a move");
        assertThatThrownBy(grid.mover()::cancel)
                .hasMessageContainingAll(receiver + " has version 1", "restored from before a move");
        database.execute(receiver, "DELETE FROM throughline.routes; INSERT INTO throughline.routes TABLE kv.saved");
    }

    @Test
    @Tag("gate")
    void a_long_scan_does_not_hold_a_move_up_and_batches_keep_their_shortcuts_afterwards() throws SQLException {
        List<Table> tables = List.of(Tables.of(grid.config.maps().get(0)));
        QuickGuard guard = new QuickGuard(CommitGuard.STANDBYS);

        try (Connection scan = database.connect(source)) {
            execute(scan, "BEGIN; TABLE kv.entries");
            grid.drain(source);
            execute(scan, "COMMIT");
            assertThat(ValueWatchers.noneOn(scan, KV)).isTrue();
            await().until(() -> guard.choose(scan, tables) instanceof QuickGuard);

            trap(source, "BEFORE INSERT ON kv.entries FOR EACH ROW", "NULL");
            assertThat(database.query(source, "SELECT " + guard.allows(tables))).containsExactly("f");
            removeTrap(source);
        }
    }

    @Test
    @Tag("soak")
    void the_mover_rides_out_a_failover_of_either_primary() {
        for (String from : List.of(source, receiver)) {
            grid.drain(from, at(Phase.SWITCHING, () -> {
                database.shards().promote(database.shards().shard(source));
                write(from, grid.insert(from));
            }));
        }
    }
}
