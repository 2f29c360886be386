package io.throughline.torture.history;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A set of time spans, in ns. Each includes both of its ends. Not thread-safe. */
public final class Spans {

    /** No two of these overlap. */
    private final NavigableMap<Long, Long> endsByBeginning = new TreeMap<>();

    public static Spans ofFailedWrites(List<Operation> operations) {
        Spans spans = new Spans();
        operations.stream()
                .filter(each -> each.outcome() != AnswerKind.OK && !(each.action() instanceof Action.Get))
                .forEach(each -> spans.add(each.invoked(), each.completed()));
        return spans;
    }

    public void add(long from, long to) {
        long begun = from;
        long ended = to;
        while (overlap(begun, ended)) {
            Map.Entry<Long, Long> joined = endsByBeginning.floorEntry(ended);
            endsByBeginning.remove(joined.getKey());
            begun = Math.min(begun, joined.getKey());
            ended = Math.max(ended, joined.getValue());
        }
        endsByBeginning.put(begun, ended);
    }

    public boolean overlap(Operation operation) {
        return overlap(operation.invoked(), operation.completed());
    }

    public boolean overlap(long from, long to) {
        return endOfLastBegunBy(to) >= from;
    }

    /** Returns {@link Long#MIN_VALUE} if no span has begun by then. */
    public long endOfLastBegunBy(long moment) {
        Map.Entry<Long, Long> last = endsByBeginning.floorEntry(moment);
        return last == null ? Long.MIN_VALUE : last.getValue();
    }

    /** Returns the end of the first gap of this length that all these spans leave after a moment. */
    public static long endOfGap(List<Spans> all, long after, long length) {
        long begun = after;
        while (true) {
            long ended = begun + length;
            long busyUntil = all.stream()
                    .mapToLong(spans -> spans.endOfLastBegunBy(ended))
                    .max()
                    .orElse(begun);
            if (busyUntil <= begun) {
                return ended;
            }
            begun = busyUntil;
        }
    }
}
