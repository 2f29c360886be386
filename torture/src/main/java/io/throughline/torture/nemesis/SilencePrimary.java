package io.throughline.torture.nemesis;

import io.throughline.localpostgres.LocalPostgresException;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Shard;
import io.throughline.localpostgres.Silence;
import io.throughline.mapstore.common.Deadline;
import io.throughline.torture.grid.TortureGrid;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A primary's machine loses its power. Healing promotes a standby, and the old host stays silent until the members have shown that they
 * find the new primary without it.
 */
final class SilencePrimary implements FaultInjector {

    /** Resilient clients get this time to find the new primary, even if the members are quicker. */
    private static final Duration SILENT_AT_LEAST = Duration.ofSeconds(5);

    /** Far more than members need, because a second fault may just have struck them. */
    private static final Duration SILENT_AT_MOST = Duration.ofSeconds(45);

    private static final long LOOK_MILLIS = 200;

    private record Struck(Node node, Silence silence) {}

    private final TortureGrid grid;
    private @Nullable Struck struck;

    SilencePrimary(TortureGrid grid) {
        this.grid = grid;
    }

    @Override
    public String begin(int target) {
        LocalShards shards = grid.local().shards();
        List<Shard> all = shards.shards();
        Node primary = all.get(target % all.size()).primary();
        struck = new Struck(primary, shards.silence(primary));
        return primary.id();
    }

    @Override
    public void heal() {
        Struck now = struck;
        if (now != null) {
            try {
                now.silence().failOver();
            } catch (LocalPostgresException | UncheckedIOException secondFaultInTheWay) {
                end(now); // The watch takes over, and the run reports a shard that it cannot repair.
            }
        }
    }

    @Override
    public List<String> awaitRecovery() throws InterruptedException {
        Struck now = struck;
        if (now == null) {
            return List.of();
        }
        try {
            Deadline deadline = Deadline.after(SILENT_AT_MOST);
            TimeUnit.MILLISECONDS.sleep(SILENT_AT_LEAST.toMillis());
            List<String> lost = membersWithout(now.node().shard());
            while (!lost.isEmpty() && !deadline.hasPassed()) {
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
                lost = membersWithout(now.node().shard());
            }
            return lost.stream()
                    .map(ailment -> SILENT_AT_MOST.toSeconds() + " s after the silent "
                            + now.node().id() + " was replaced, " + ailment)
                    .toList();
        } finally {
            end(now);
        }
    }

    /** A member that is not ready for another reason is not this fault's concern. */
    private List<String> membersWithout(String shard) {
        return grid.memberAilments().stream()
                .filter(ailment -> ailment.contains(shard))
                .toList();
    }

    private void end(Struck now) {
        struck = null;
        now.silence().close();
    }
}
