package io.throughline.torture.nemesis;

import io.throughline.torture.grid.Link;
import io.throughline.torture.history.Call;
import io.throughline.torture.workload.Hands;
import io.throughline.torture.workload.ScriptKeys;
import io.throughline.torture.workload.Stage;
import io.throughline.torture.workload.Workload;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds back what the resilient clients send to one shard, until a direct write of each has failed and its keys have been written again
 * through the members. Then the old write arrives. Nobody writes these keys afterwards, so the final rows show if it has taken effect.
 */
final class HoldBytes implements FaultInjector {

    /** A table of ours and a user's table have different statements. */
    private static final List<Workload> KINDS = List.of(Workload.SHARED_REGISTER, Workload.SHARED_TABLE);

    /** Some of this many keys are on the shard, wherever partitions have moved. */
    private static final int KEYS = 12;

    private static final Duration BETWEEN_WRITES = Duration.ofMillis(50);
    private static final Duration FIRST_WRITE = Duration.ofSeconds(3);
    private static final Duration LONGEST_OVERTIME = Duration.ofSeconds(20);

    private record Struck(Link link, Cue connected, Cue held, Cue overwritten) {}

    private final List<Link> links;
    private final Stage stage;
    private @Nullable Struck struck;

    HoldBytes(List<Link> links, Stage stage) {
        this.links = links;
        this.stage = stage;
    }

    @Override
    public String begin(int target) {
        List<Hands> writers = stage.resilient();
        if (writers.isEmpty()) {
            throw new IllegalStateException("no resilient client is running");
        }
        int scripts = writers.size() * KINDS.size();
        Struck now = new Struck(links.get(target % links.size()), new Cue(scripts), new Cue(1), new Cue(scripts));
        struck = now;
        for (Hands writer : writers) {
            for (Workload kind : KINDS) {
                stage.play(FaultName.HOLD_BYTES.text(), () -> abandonAndOverwrite(writer, kind, now));
            }
        }
        now.connected().await(FIRST_WRITE);
        now.link().hold();
        now.held().reach();
        return "the resilient clients' links to " + now.link().name();
    }

    /** The writes follow each other closely. A pool tests a connection that has been idle, and the link would then hold only that test. */
    private void abandonAndOverwrite(Hands writer, Workload kind, Struck now) {
        ScriptKeys keys = ScriptKeys.of(stage, kind, "late", KEYS);
        keys.putAll(writer, Call.PUT_ALL_DIRECT);
        now.connected().reach();
        boolean goesOn = true;
        while (goesOn && stage.pause(BETWEEN_WRITES)) {
            boolean last = now.held().isReached();
            goesOn = keys.putAll(writer, Call.PUT_ALL_DIRECT) && !last;
        }
        keys.firstHalf().putEach(stage.stock(), Call.SINGLE);
        keys.secondHalf().putAll(writer, Call.PUT_ALL);
        now.overwritten().reach();
    }

    @Override
    public void heal() {
        Struck now = struck;
        if (now != null) {
            struck = null;
            now.overwritten().await(LONGEST_OVERTIME);
            now.link().deliver();
        }
    }
}
