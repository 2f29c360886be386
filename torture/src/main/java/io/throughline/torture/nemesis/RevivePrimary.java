package io.throughline.torture.nemesis;

import io.throughline.localpostgres.LocalPostgresException;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Shard;
import io.throughline.localpostgres.Silence;
import io.throughline.mapstore.common.Deadline;
import io.throughline.torture.grid.TortureGrid;
import io.throughline.torture.history.Call;
import io.throughline.torture.workload.Guest;
import io.throughline.torture.workload.ScriptKeys;
import io.throughline.torture.workload.Stage;
import io.throughline.torture.workload.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a primary, and starts it again as if nothing had happened. A new resilient client, whose first host is that former primary, then
 * reads keys that were written after the failover.
 */
final class RevivePrimary implements FaultInjector {

    /** Some of this many keys are on the shard, wherever partitions have moved. */
    private static final int KEYS = 12;

    private static final Duration BETWEEN_TRIES = Duration.ofMillis(200);

    /** Far more than members need, because a second fault may just have struck them. */
    private static final Duration LONGEST_RECOVERY = Duration.ofSeconds(45);

    private record Struck(Node node, Silence silence) {}

    private final TortureGrid grid;
    private final Stage stage;
    private @Nullable Struck struck;
    private @Nullable String miss;

    RevivePrimary(TortureGrid grid, Stage stage) {
        this.grid = grid;
        this.stage = stage;
    }

    @Override
    public String begin(int target) {
        LocalShards shards = grid.local().shards();
        List<Shard> all = shards.shards();
        Node primary = all.get(target % all.size()).primary();
        miss = null;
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
                miss = secondFaultInTheWay.getMessage();
                end(now); // The watch takes over, and the run reports a shard that it cannot repair.
            }
        }
    }

    @Override
    public List<String> awaitRecovery() {
        Struck now = struck;
        if (now == null) {
            return List.of();
        }
        try {
            ScriptKeys keys = ScriptKeys.of(stage, Workload.SHARED_REGISTER, "revived", KEYS);
            if (!writeWhenRecovered(keys)) {
                miss = "the members have not recovered from the failover";
                return List.of();
            }
            now.silence().revive();
            return useAsNewcomer(keys, now.node());
        } catch (LocalPostgresException secondFaultInTheWay) {
            miss = secondFaultInTheWay.getMessage();
            return List.of();
        } finally {
            end(now);
        }
    }

    /** Nothing is promised to a process that reaches only the former primary, so the other servers must be well first. */
    private boolean writeWhenRecovered(ScriptKeys keys) {
        Deadline deadline = Deadline.after(LONGEST_RECOVERY);
        while (!deadline.hasPassed() && stage.pause(BETWEEN_TRIES)) {
            if (grid.memberAilments().isEmpty() && keys.putAll(stage.stock(), Call.PUT_ALL)) {
                return true;
            }
        }
        return false;
    }

    private List<String> useAsNewcomer(ScriptKeys keys, Node former) {
        try (Guest client = stage.newResilient(withFirstHost(former))) {
            keys.getAll(client.hands(), Call.GET_ALL_DIRECT);
            keys.firstHalf().putAll(client.hands(), Call.PUT_ALL_DIRECT);
            return List.of();
        } catch (IOException | RuntimeException e) {
            return List.of("a resilient client did not start beside the former primary " + former.id() + ": " + e);
        }
    }

    /** The copy lies beside the members' file, whose paths may be relative. A shard that was added during the run is not in it. */
    private Path withFirstHost(Node former) throws IOException {
        Path ofMembers = grid.local().directory().throughlineYaml();
        String first = '"' + grid.local().shards().hosts(former.shard()).get(0) + '"';
        String wanted = '"' + former.address() + '"';
        String swapped = Pattern.compile(Pattern.quote(first) + "|" + Pattern.quote(wanted))
                .matcher(Files.readString(ofMembers))
                .replaceAll(host -> host.group().equals(first) ? wanted : first);
        return Files.writeString(ofMembers.resolveSibling("throughline-newcomer.yaml"), swapped);
    }

    private void end(Struck now) {
        struck = null;
        now.silence().close();
    }

    @Override
    public Optional<String> whyMissed() {
        return Optional.ofNullable(miss);
    }
}
