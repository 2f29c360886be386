package io.throughline.torture.nemesis;

import io.throughline.cli.local.LocalGrid;
import io.throughline.localmembers.MemberProcess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Asks a member to leave, as a rolling restart does, and freezes another one meanwhile. The watch starts the first one again. */
final class PauseHandover implements FaultInjector {

    private static final Duration UNTIL_IT_HANDS_OVER = Duration.ofMillis(300);

    /** A member ends itself 135 s after SIGTERM at the latest. */
    private static final int LEAVES_WITHIN_SECONDS = 140;

    private final LocalGrid grid;
    private @Nullable MemberProcess leaving;
    private @Nullable MemberProcess paused;

    PauseHandover(LocalGrid grid) {
        this.grid = grid;
    }

    @Override
    public String begin(int target) {
        List<MemberProcess> members = grid.members();
        MemberProcess first = members.get(target % members.size());
        MemberProcess second = members.get((target + 1) % members.size());
        if (!first.isAlive() || !second.isAlive()) {
            throw new IllegalStateException(first + " or " + second + " is not running");
        }
        leaving = first;
        first.terminate();
        LockSupport.parkNanos(UNTIL_IT_HANDS_OVER.toNanos());
        paused = second;
        second.pause();
        return first + " and " + second;
    }

    @Override
    public void heal() {
        MemberProcess member = paused;
        if (member != null) {
            member.resume();
            paused = null;
        }
    }

    @Override
    public List<String> awaitRecovery() {
        MemberProcess member = leaving;
        leaving = null;
        if (member == null) {
            return List.of();
        }
        member.exitCode()
                .completeOnTimeout(0, LEAVES_WITHIN_SECONDS, TimeUnit.SECONDS)
                .join();
        return member.isAlive() ? List.of(member + " has not left") : List.of();
    }
}
