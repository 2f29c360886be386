package io.throughline.torture.nemesis;

import io.throughline.cli.local.LocalGrid;
import io.throughline.localmembers.MemberProcess;
import io.throughline.torture.grid.FakeClocks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Sets a member's wall clock up to a minute ahead or back. */
record ClockJump(FakeClocks clocks, LocalGrid grid) implements FaultInjector {

    private static final int LONGEST_SECONDS = 60;
    private static final int SHORTEST_SECONDS = 5;
    private static final int ANSWER_MILLIS = 3_000;

    @Override
    public String begin(int target) {
        int members = grid.members().size();
        int member = target % members + 1;
        int seconds = SHORTEST_SECONDS + target / members % (LONGEST_SECONDS - SHORTEST_SECONDS + 1);
        int jump = target / members % 2 == 0 ? seconds : -seconds;
        clocks.set(member, jump);
        requireShifted(grid.members().get(member - 1));
        return "member-" + member + ", by " + jump + " s";
    }

    /** A JVM also starts if libfaketime cannot be loaded, so this reads the member's clock from the Date header of an HTTP answer. */
    private static void requireShifted(MemberProcess member) {
        try {
            HttpURLConnection page = (HttpURLConnection)
                    member.healthUrl().resolve("/health/live").toURL().openConnection();
            page.setConnectTimeout(ANSWER_MILLIS);
            page.setReadTimeout(ANSWER_MILLIS);
            long asked = Instant.now().truncatedTo(ChronoUnit.SECONDS).toEpochMilli();
            page.getResponseCode();
            long shown = page.getDate();
            page.disconnect();
            if (shown == 0 || (shown >= asked && shown <= System.currentTimeMillis())) {
                throw new IllegalStateException(member + " shows no shifted clock");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(member + " does not show its clock: " + e.getMessage(), e);
        }
    }

    @Override
    public void heal() {
        for (int member = 1; member <= grid.members().size(); member++) {
            clocks.set(member, 0);
        }
    }
}
