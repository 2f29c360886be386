package io.throughline.torture.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After any history, a restore gives the rows of its moment, or refuses and changes nothing. The property {@code tests.seed} picks others. */
@Tag("slow")
class RandomHistoryTest {

    private static final long SEED = Long.getLong("tests.seed", 1);

    private enum Step {
        BACKUP,
        FAILOVER,
        STRAY_PROMOTION,
        RESTORE_ELSEWHERE,
        REHEARSAL,
        RESTORE,
        RESTORE_LATEST,
        RESTORE_AFTER_LOSS
    }

    /** The shard had these rows just after the commit of the last one. */
    private record Moment(String name, String rows, String timeline) {}

    private final MarkedServer server = new MarkedServer();
    private final List<Moment> moments = new ArrayList<>();
    private String rows = "";
    private int restored;

    static LongStream seeds() {
        return LongStream.range(1, 4).map(number -> 100 * SEED + number);
    }

    @BeforeEach
    void createServer() throws IOException {
        server.create();
        run("require_standby");
    }

    @AfterEach
    void removeServer() {
        server.close();
    }

    @Test
    void each_step_once_in_a_random_order() throws IOException {
        play(SEED, 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("soak")
    void each_step_four_times(long seed) throws IOException {
        play(seed, 4);
    }

    private void play(long seed, int times) throws IOException {
        Random random = new Random(seed);
        List<Step> steps = new ArrayList<>();
        Collections.nCopies(times, List.of(Step.values())).forEach(steps::addAll);
        Collections.shuffle(steps, random);
        steps.add(Step.RESTORE);
        System.out.println("The seed " + seed + " gives " + steps);
        for (Step step : steps) {
            write();
            switch (step) {
                case BACKUP -> run("take_backup || true");
                case FAILOVER -> run("fail_over");
                case STRAY_PROMOTION ->
                    run("stray_promotion " + (random.nextBoolean() ? "true" : "sql 'ANALYZE marks'"));
                case RESTORE_ELSEWHERE ->
                    run("restore_elsewhere " + (random.nextBoolean() ? "true" : "sql 'ANALYZE marks'"));
                case REHEARSAL ->
                    assertThat(run("grid-restore rehearse || true")).doesNotContain("LACKS ROWS");
                case RESTORE -> restore(moments.get(random.nextInt(moments.size())));
                case RESTORE_LATEST -> restore(latest());
                case RESTORE_AFTER_LOSS -> restoreAfterLoss();
            }
        }
        assertThat(restored).as("restores that were not refused").isGreaterThanOrEqualTo(2 * times);
    }

    private void write() throws IOException {
        String name = "m%03d".formatted(moments.size());
        rows += name;
        moments.add(new Moment(name, rows, run("mark " + name + "; timeline").strip()));
    }

    private Moment latest() {
        return new Moment("latest", rows, moments.get(moments.size() - 1).timeline());
    }

    /** A refusal must leave the rows as they are. The operator then does what it says. */
    private void restore(Moment moment) throws IOException {
        String said = attempt(moment, "");
        if (said.contains("two servers have used") || said.contains("Mend the archiving")) {
            deleteStrays();
            said = attempt(moment, "");
        }
        if (said.contains("Repeat this command with --timeline")) {
            var unused = attempt(moment, " --timeline " + moment.timeline());
        }
    }

    private String attempt(Moment moment, String option) throws IOException {
        String said = run("if grid-restore shard \"$(cat %s.moment)\"%s; then start; fi; pg_isready -q || exit 0; marks"
                .formatted(moment.name(), option));
        if (said.contains("shard-1 is restored")) {
            rows = moment.rows();
            restored++;
        }
        if (said.contains("marks: ")) {
            assertThat(said).endsWith("marks: " + rows + ".\n");
        }
        return said;
    }

    /** What the archive lacks is lost with all servers, so everything is archived first. */
    private void restoreAfterLoss() throws IOException {
        if (run("sql 'SELECT pg_switch_wal()'; sleep 1; is_archived || echo stuck")
                .contains("stuck")) {
            deleteStrays();
        }
        run("lose_all");
        restore(latest());
        assertThat(run("marks")).isEqualTo("marks: " + rows + ".\n");
    }

    private void deleteStrays() throws IOException {
        run(
                "xargs rm -f < strays; : > strays; until is_archived; do sql 'SELECT pg_current_xact_id(), pg_switch_wal()'; sleep 0.5; done");
    }

    private String run(String steps) throws IOException {
        return server.run("export PGBACKREST_ARCHIVE_TIMEOUT=5 PGBACKREST_REPO1_RETENTION_FULL=99\n" + steps);
    }
}
