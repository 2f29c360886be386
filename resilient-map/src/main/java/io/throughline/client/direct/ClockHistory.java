package io.throughline.client.direct;

import io.throughline.mapstore.table.ReadTime;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Tells what time a shard's clock had certainly reached at an earlier moment of this process. Thread-safe.
 *
 * <p>Only readings that had arrived by that moment count. So it does no harm if the clock has jumped ahead since, or if a failover has
 * brought a faster one. And a moment after a write's answer is always later than that write, however slow the network is.
 */
final class ClockHistory {

    /** The shard's clock may be slower than this machine's by one part in so many. NTP corrects half as much at most. */
    private static final int DRIFT = 1000;

    private static final int MOST_READINGS = 1024;

    /** Microseconds since 1970, by the {@link System#nanoTime} at which they arrived. */
    private final NavigableMap<Long, Long> readings = new TreeMap<>((one, other) -> Long.signum(one - other));

    /** Keeps a reading if it proves a later time than the others do, or if it shows that the clock was set back. */
    synchronized void note(long micros, long askedNanos, long answeredNanos) {
        Map.Entry<Long, Long> last = readings.floorEntry(answeredNanos);
        if (last == null || micros > reached(last, answeredNanos) || micros < reached(last, askedNanos) - 1) {
            readings.put(answeredNanos, micros);
        }
        if (readings.size() > MOST_READINGS) {
            thinOutOlderHalf();
        }
    }

    /** An older reading proves a little less, and so can stand in for any later one. */
    private void thinOutOlderHalf() {
        Iterator<Long> oldestFirst = readings.keySet().iterator();
        for (int pair = 0; pair < MOST_READINGS / 4; pair++) {
            oldestFirst.next();
            oldestFirst.next();
            oldestFirst.remove();
        }
    }

    synchronized ReadTime timeOf(long readNanos, long nowNanos) {
        Map.Entry<Long, Long> before = readings.floorEntry(readNanos);
        return before == null ? ReadTime.UNKNOWN : new ReadTime(reached(before, readNanos), reached(before, nowNanos));
    }

    private static long reached(Map.Entry<Long, Long> reading, long nanos) {
        long passed = nanos - reading.getKey();
        return reading.getValue() + Math.floorDiv(passed - Math.abs(passed) / DRIFT, 1000);
    }
}
