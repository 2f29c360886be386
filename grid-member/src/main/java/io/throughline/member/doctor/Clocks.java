package io.throughline.member.doctor;

import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Compares the clocks of members and servers with their median, because the clock of this machine may be the wrong one. */
final class Clocks {

    /** A difference up to this has no effect (docs/operations/members.md#clocks). */
    private static final long SAME_MILLIS = 1_000;

    private Clocks() {}

    /** @param ahead of any common clock, in milliseconds, by who has it */
    static List<Finding> judge(Map<String, Long> ahead) {
        if (ahead.size() == 1) {
            return List.of(new Finding(
                            Level.FINE,
                            ahead.keySet().iterator().next(),
                            "clock",
                            "no other server or member has told its time")
                    .withoutCheckOf("the clocks"));
        }
        List<Long> sorted = ahead.values().stream().sorted().toList();
        return ahead.entrySet().stream()
                .map(clock -> judge(clock.getKey(), clock.getValue() - sorted.get(sorted.size() / 2)))
                .toList();
    }

    private static Finding judge(String subject, long ahead) {
        boolean same = Math.abs(ahead) < SAME_MILLIS;
        String text = String.format(
                Locale.ROOT,
                "%.1f s %s the others'%s",
                Math.abs(ahead) / 1e3,
                ahead < 0 ? "behind" : "ahead of",
                same
                        ? ""
                        : ": entries live longer or shorter by as much, and so do attempts. Keep all clocks within a second"
                                + " (chrony, NTP), slewed and not stepped");
        return new Finding(same ? Level.FINE : Level.BREAKS_PROMISE, subject, "clock", text);
    }
}
