package io.throughline.torture.nemesis;

import io.throughline.cli.local.LocalGrid;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.torture.grid.Link;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import io.throughline.torture.workload.Guest;
import io.throughline.torture.workload.ScriptKeys;
import io.throughline.torture.workload.Stage;
import io.throughline.torture.workload.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds back what a new stock client sends to one member, until the client has given that connection up, logged in again and written its
 * keys again. Then the old connection delivers. Nobody writes these keys afterwards, so the final rows show if an old write has taken effect.
 */
final class LateConnection implements FaultInjector {

    /** Every member owns some of this many keys. */
    private static final int KEYS = 24;

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    /** A member stores what has arrived within this time. */
    private static final Duration ARRIVAL = Duration.ofSeconds(1);

    private static final Duration LONGEST_OVERTIME = Duration.ofSeconds(10);
    private static final Duration LONGEST_LOGIN = Duration.ofSeconds(5);

    private record Struck(Link link, Guest client, Cue overwritten) {}

    private final LocalGrid grid;
    private final Stage stage;
    private @Nullable Struck struck;
    private boolean delivered;

    LateConnection(LocalGrid grid, Stage stage) {
        this.grid = grid;
        this.stage = stage;
    }

    @Override
    public String begin(int target) {
        List<String> members = grid.directory().existingState().memberAddresses();
        int member = target % members.size();
        Link link = new Link("member-" + (member + 1));
        Struck now = new Struck(link, clientBehind(link, members.get(member)), new Cue(KEYS));
        struck = now;
        delivered = false;
        ScriptKeys keys = ScriptKeys.of(stage, Workload.SHARED_REGISTER, "late-connection", KEYS);
        keys.putAll(now.client().hands(), Call.PUT_ALL);
        link.hold();
        keys.firstHalf().singly().forEach(key -> failAndOverwrite(key, new Action.Put(stage.fresh()), now));
        keys.secondHalf().singly().forEach(key -> failAndOverwrite(key, new Action.Remove(), now));
        return "a stock client's link to " + link.name();
    }

    private Guest clientBehind(Link link, String member) {
        try {
            return stage.newStock(link.to(HostAndPort.parse(member)).toString());
        } catch (IOException e) {
            throw new UncheckedIOException("the link to " + link.name() + " cannot be set up", e);
        } catch (RuntimeException e) {
            link.close();
            throw e;
        }
    }

    /** If the key's owner is behind the link, the first write fails when the client has missed that member's heartbeats for 8 s. */
    private void failAndOverwrite(ScriptKeys key, Action first, Struck now) {
        stage.play(FaultName.LATE_CONNECTION.text(), () -> {
            key.each(now.client().hands(), Call.SINGLE, () -> first);
            if (awaitLogin(now.client())) {
                key.putEach(now.client().hands(), Call.SINGLE);
                now.overwritten().reach();
            }
        });
    }

    /** Only the use of a new connection ends the old one at once. Without that, the link delivers nothing. */
    @Override
    public void heal() {
        Struck now = struck;
        if (now == null) {
            return;
        }
        struck = null;
        try (Link link = now.link();
                Guest client = now.client()) {
            now.overwritten().await(LONGEST_OVERTIME);
            if (now.overwritten().isReached() && client.reachesAllMembers()) {
                link.deliver();
                delivered = true;
                stage.pause(ARRIVAL);
            }
        }
    }

    /** Until then the client would write through another member, and nothing is promised for that. */
    private boolean awaitLogin(Guest client) {
        for (long looks = LONGEST_LOGIN.dividedBy(BETWEEN_LOOKS); looks > 0 && stage.pause(BETWEEN_LOOKS); looks--) {
            if (client.reachesAllMembers()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Optional<String> whyMissed() {
        return delivered ? Optional.empty() : Optional.of("the client has not logged in again");
    }
}
