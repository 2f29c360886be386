package io.throughline.torture.nemesis;

import io.throughline.cli.local.LocalGrid;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Shard;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import io.throughline.torture.workload.Hands;
import io.throughline.torture.workload.ScriptKeys;
import io.throughline.torture.workload.Stage;
import io.throughline.torture.workload.Workload;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Ends the sessions whose commits wait for a standby. These commits then take effect, and their senders get no answer. One member is frozen
 * meanwhile, so that resilient clients can replace what it has stored before it notices. Nobody writes these keys afterwards, so the final
 * rows show if the member has stored a write again.
 */
final class LoseAnswer implements FaultInjector {

    /** A table of ours and a user's table have different statements. */
    private static final List<Workload> KINDS = List.of(Workload.SHARED_REGISTER, Workload.SHARED_TABLE);

    private static final List<Call> CALLS = List.of(Call.SINGLE, Call.SINGLE, Call.PUT_ALL, Call.ONE_PHASE_TRANSACTION);

    /** With this many writers for each kind, nearly every batch has one of their writes. */
    private static final int KEYS = 20;

    private static final String END_WAITING_COMMITS =
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

    private static final Duration FIRST_WRITE = Duration.ofSeconds(3);
    private static final Duration QUEUEING = Duration.ofMillis(300);
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

    /** After 2 s the member would be expelled. */
    private static final Duration LONGEST_FREEZE = Duration.ofMillis(1_200);

    private record Struck(MemberProcess member, Cue writing, Cue lost, Cue replaced) {}

    private final LocalGrid grid;
    private final Stage stage;
    private @Nullable Struck struck;

    LoseAnswer(LocalGrid grid, Stage stage) {
        this.grid = grid;
        this.stage = stage;
    }

    @Override
    public String begin(int target) {
        List<Hands> replacers = stage.resilient();
        if (replacers.isEmpty()) {
            throw new IllegalStateException("no resilient client is running");
        }
        List<Shard> shards = grid.shards().shards();
        Node primary = shards.get(target % shards.size()).primary();
        MemberProcess member =
                grid.members().get(target / shards.size() % grid.members().size());
        List<ScriptKeys> keys = KINDS.stream()
                .flatMap(kind -> ScriptKeys.of(stage, kind, "lost-answer", KEYS).singly().stream())
                .toList();
        Struck now = new Struck(member, new Cue(keys.size()), new Cue(1), new Cue(keys.size()));
        for (int index = 0; index < keys.size(); index++) {
            writeAndReplace(
                    keys.get(index), CALLS.get(index % CALLS.size()), replacers.get(index % replacers.size()), now);
        }
        try {
            now.writing().await(FIRST_WRITE);
            loseAnswers(primary, now);
        } finally {
            now.lost().reach();
        }
        return member + ", writing to " + primary.id();
    }

    private void writeAndReplace(ScriptKeys key, Call call, Hands replacer, Struck now) {
        AtomicReference<String> last = new AtomicReference<>(stage.fresh());
        stage.play(FaultName.LOSE_ANSWER.text(), () -> {
            key.each(stage.stock(), call, () -> new Action.Put(Objects.requireNonNull(last.get())));
            now.writing().reach();
            while (!now.lost().isReached() && stage.pause(Duration.ZERO)) {
                key.each(stage.stock(), call, () -> new Action.Put(last.updateAndGet(stored -> stage.fresh())));
            }
        });
        stage.play(FaultName.LOSE_ANSWER.text(), () -> {
            now.lost().await(LONGEST_WAIT);
            key.each(replacer, Call.SINGLE, () -> new Action.ReplaceIfSame(last.get(), stage.fresh(), false));
            now.replaced().reach();
        });
    }

    private void loseAnswers(Node primary, Struck now) {
        // This fails if a second fault has stalled the primary, where the connection would wait without a limit.
        grid.shards().pauseSenders(primary);
        try (Connection connection = grid.shards().connect(primary);
                Statement statement = connection.createStatement()) {
            stage.pause(QUEUEING);
            struck = now;
            now.member().pause();
            statement.execute(END_WAITING_COMMITS);
        } catch (SQLException e) {
            throw new IllegalStateException(primary.id() + " does not end its sessions: " + e.getMessage(), e);
        } finally {
            grid.shards().resume(primary);
        }
    }

    @Override
    public void heal() {
        Struck now = struck;
        if (now != null) {
            struck = null;
            now.replaced().await(LONGEST_FREEZE);
            now.member().resume();
        }
    }
}
