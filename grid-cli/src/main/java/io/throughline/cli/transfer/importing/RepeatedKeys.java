package io.throughline.cli.transfer.importing;

import io.throughline.cli.transfer.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Counts the lines of an import that repeat the key of an earlier line, and names the first of them. Thread-safe.
 *
 * <p>It keeps a hash of 64 bits for each key, in a table with open addressing. Among a few million keys, two have the same hash in fewer
 * than one of a million imports. Once the table has reached its limit, later keys are compared with it but not added.
 */
final class RepeatedKeys {

    private static final int NAMED = 5;
    private static final int FIRST_SLOTS = 1 << 10;
    private static final int MOST_SLOTS = 1 << 23;
    private static final int HEAP_PER_SLOT = 6 * Long.BYTES;
    private static final long FREE = 0;

    private final int mostSlots;
    private final List<String> named = new ArrayList<>();
    private long[] slots = new long[FIRST_SLOTS];
    private int remembered;
    private boolean forgot;
    private long count;

    RepeatedKeys(long heapBytes) {
        this.mostSlots = Integer.highestOneBit(Math.clamp(heapBytes / HEAP_PER_SLOT, FIRST_SLOTS, MOST_SLOTS));
    }

    /** @param anyKey whether the spelling is that of the format {@code any}, in which {@code long:7} is no text */
    synchronized void add(long line, String spelling, boolean anyKey) {
        long hash = hash(spelling, anyKey);
        if (slots[placeOf(hash)] == hash) {
            count++;
            if (named.size() < NAMED) {
                named.add("'" + Excerpt.of(spelling) + "' in line " + line);
            }
        } else if (makeRoom()) {
            slots[placeOf(hash)] = hash;
            remembered++;
        } else {
            forgot = true;
        }
    }

    /** Returns the slot that has this hash, or else the free one where it belongs. */
    private int placeOf(long hash) {
        int mask = slots.length - 1;
        int place = (int) hash & mask;
        while (slots[place] != FREE && slots[place] != hash) {
            place = (place + 1) & mask;
        }
        return place;
    }

    private boolean makeRoom() {
        if (remembered < slots.length / 4 * 3) {
            return true;
        }
        if (slots.length == mostSlots) {
            return false;
        }
        long[] smaller = slots;
        slots = new long[2 * smaller.length];
        for (long hash : smaller) {
            if (hash != FREE) {
                slots[placeOf(hash)] = hash;
            }
        }
        return true;
    }

    /** Mixes each character in with the finalizer of SplitMix64. */
    private static long hash(String spelling, boolean anyKey) {
        long hash = anyKey ? -1 : 0;
        for (int index = 0; index < spelling.length(); index++) {
            hash += 0x9E3779B97F4A7C15L + spelling.charAt(index);
            hash = (hash ^ (hash >>> 30)) * 0xBF58476D1CE4E5B9L;
            hash = (hash ^ (hash >>> 27)) * 0x94D049BB133111EBL;
            hash ^= hash >>> 31;
        }
        return hash == FREE ? 1 : hash;
    }

    synchronized long count() {
        return count;
    }

    /** Returns nothing if all keys were compared, and all differ. */
    synchronized Optional<String> summary() {
        List<String> sentences = new ArrayList<>();
        if (count > 0) {
            sentences.add(String.format(
                    Locale.ROOT,
                    "%,d %s the key of an earlier line, and the last line of a key wins: %s%s.",
                    count,
                    count == 1 ? "line repeated" : "lines repeated",
                    String.join(", ", named),
                    count > named.size() ? ", and others" : ""));
        }
        if (forgot) {
            sentences.add(
                    String.format(Locale.ROOT, "Only repeats of the first %,d keys were looked for.", remembered));
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }
}
