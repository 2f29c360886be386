package io.throughline.torture.nemesis;

import io.throughline.cli.local.LocalGrid;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import io.throughline.torture.workload.Hands;
import io.throughline.torture.workload.ScriptKeys;
import io.throughline.torture.workload.Stage;
import io.throughline.torture.workload.Workload;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Kills a member while a client holds the locks of keys that were written directly. Hazelcast lets no locked entry expire, so an old copy
 * could stay on an owner, or on the backup that takes over. The keys are read only when no old value is allowed any more.
 */
final class KillLocked implements FaultInjector {

    /** Every member owns some of this many keys. */
    private static final int EXPIRED_KEYS = 24;

    private static final int CACHED_KEYS = 8;

    /** After this time an entry has expired on its owner. A backup keeps its copy for ten seconds more than the owner does. */
    private static final Duration BEYOND_TTL = Duration.ofMillis(7_500);

    /** The evictions of a direct write arrive within this time, so that they meet no lock. */
    private static final Duration EVICTIONS = Duration.ofMillis(500);

    private static final Duration LONGEST_OVERTIME = Duration.ofSeconds(10);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    private record Struck(int member, Cue locked, Cue killed, Cue unlocked) {}

    private final LocalGrid grid;
    private final Stage stage;
    private @Nullable Struck struck;

    KillLocked(LocalGrid grid, Stage stage) {
        this.grid = grid;
        this.stage = stage;
    }

    @Override
    public String begin(int target) {
        List<Hands> writers = stage.resilient();
        if (writers.isEmpty()) {
            throw new IllegalStateException("no resilient client is running");
        }
        Struck now = new Struck(target % grid.members().size(), new Cue(1), new Cue(1), new Cue(1));
        struck = now;
        stage.play(FaultName.KILL_LOCKED.text(), () -> lockThroughKill(writers.get(target % writers.size()), now));
        return grid.members().get(now.member()).toString();
    }

    private void lockThroughKill(Hands writer, Struck now) {
        Hands holder = stage.stock();
        List<ScriptKeys> locked = List.of(lockAfterWrite(holder, writer), lockBeforeWrite(holder, writer));
        stage.pause(BEYOND_TTL);
        locked.forEach(keys -> keys.getEach(holder));
        now.locked().reach();
        now.killed().await(LONGEST_WAIT);
        for (ScriptKeys keys : locked) {
            keys.getEach(holder);
            keys.getEach(writer);
            keys.each(holder, Call.SINGLE, () -> new Action.Swap(null, stage.fresh()));
            keys.each(holder, Call.RELEASE_LOCK, Action.Keep::new);
        }
        now.unlocked().reach();
    }

    /** Only the backups still have the old values when the rows change. */
    private ScriptKeys lockAfterWrite(Hands holder, Hands writer) {
        ScriptKeys keys = ScriptKeys.of(stage, Workload.SHARED_REGISTER, "locked-expired", EXPIRED_KEYS);
        keys.putAll(holder, Call.PUT_ALL);
        stage.pause(BEYOND_TTL);
        keys.putAll(writer, Call.PUT_ALL_DIRECT);
        stage.pause(EVICTIONS);
        keys.each(holder, Call.TAKE_LOCK, Action.Keep::new);
        return keys;
    }

    /** The owners have the old values too, and the evictions meet the locks. */
    private ScriptKeys lockBeforeWrite(Hands holder, Hands writer) {
        ScriptKeys keys = ScriptKeys.of(stage, Workload.SHARED_REGISTER, "locked-cached", CACHED_KEYS);
        keys.putAll(holder, Call.PUT_ALL);
        keys.each(holder, Call.TAKE_LOCK, Action.Keep::new);
        keys.putAll(writer, Call.PUT_ALL_DIRECT);
        return keys;
    }

    @Override
    public void heal() {
        Struck now = struck;
        if (now != null && !now.killed().isReached()) {
            now.locked().await(LONGEST_OVERTIME);
            try {
                grid.members().get(now.member()).kill();
            } finally {
                now.killed().reach();
            }
        }
    }

    @Override
    public List<String> awaitRecovery() {
        Struck now = struck;
        if (now != null) {
            struck = null;
            now.unlocked().await(LONGEST_WAIT);
        }
        return List.of();
    }
}
