package io.throughline.torture.workload;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** The scripts for entries that have a max-idle time or a long time to live of their own. Stateless. */
final class OwnTimeScripts {

    private static final int KEYS = 4;
    private static final Duration BETWEEN_READS = Duration.ofSeconds(1);

    /** This is longer than the checker lets an entry stay after its last read. */
    private static final Duration UNREAD = Duration.ofSeconds(9);

    /** This many reads outlast both the max-idle time and the map's time to live. */
    private static final int READS = 8;

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    private OwnTimeScripts() {}

    /** Keeps half of the entries alive by reading them, and looks at each half once more when it must have expired. */
    static void idle(Stage stage, Workload kind) {
        ScriptKeys keys = ScriptKeys.of(stage, kind, "entry", KEYS);
        keys.putEach(stage.stock(), Call.SET_MAX_IDLE);
        keepReading(stage, keys.firstHalf());
        keys.secondHalf().getEach(stage.stock());
        if (stage.pause(UNREAD)) {
            keys.getEach(stage.stock());
        }
    }

    /** Changes the rows of fresh copies, so that for seconds only an eviction can show the change to the reader. */
    static void lasting(Stage stage, Random random) {
        ScriptKeys keys = ScriptKeys.of(stage, Workload.LASTING, "entry", KEYS);
        keys.each(stage.stock(), Call.SINGLE, () -> new Action.Put(stage.fresh(), DAY_MILLIS));
        List<Hands> writers = stage.resilient();
        if (stage.pause(BETWEEN_READS.multipliedBy(random.nextInt(2))) && !writers.isEmpty()) {
            Hands writer = writers.get(random.nextInt(writers.size()));
            keys.firstHalf().putAll(writer, Call.PUT_ALL_DIRECT);
            keys.secondHalf().each(writer, Call.SINGLE, Action.Remove::new);
        }
        keepReading(stage, keys);
    }

    private static void keepReading(Stage stage, ScriptKeys keys) {
        for (int read = 0; read < READS && stage.pause(BETWEEN_READS); read++) {
            keys.getEach(stage.stock());
        }
    }
}
