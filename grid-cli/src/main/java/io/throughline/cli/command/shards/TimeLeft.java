package io.throughline.cli.command.shards;

import java.util.ArrayDeque;
import java.util.Deque;

/** Estimates the time that is left from the recent pace, because a resumed move first races through the rows that it has already. For one thread. */
final class TimeLeft {

    private static final long SECOND = 1_000_000_000L;
    private static final int KEPT_MARKS = 15;

    private record Mark(long nanos, double share) {}

    /** They are at least a second apart. */
    private final Deque<Mark> marks = new ArrayDeque<>();

    /** Returns the end of a progress line, which is empty until there is a pace to go by. */
    String at(long nanos, double share) {
        if (!marks.isEmpty()
                && (share <= marks.getFirst().share() || share < marks.getLast().share())) {
            marks.clear();
        }
        if (marks.isEmpty() || nanos - marks.getLast().nanos() >= SECOND) {
            marks.add(new Mark(nanos, share));
        }
        if (marks.size() > KEPT_MARKS) {
            marks.remove();
        }
        Mark first = marks.getFirst();
        if (marks.size() == 1 || share <= first.share()) {
            return "";
        }
        long seconds = Math.max(1, Math.round((nanos - first.nanos()) / 1e9 * (1 - share) / (share - first.share())));
        return ", about "
                + (seconds < 120
                        ? seconds + " s"
                        : seconds < 7200 ? seconds / 60 + " min" : Math.round(seconds / 3600.0) + " h")
                + " left";
    }
}
