package io.throughline.torture.history;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a listener and the query caches of the plain map have shown. Times are in ns since the run began.
 *
 * @param until when the listener stopped. It began before the first write
 * @param events in the order in which it heard them
 */
public record Observations(long until, List<Event> events, List<Cache> caches) {

    public static final Observations NONE = new Observations(0, List.of(), List.of());

    /** @param expired whether the value has expired. Otherwise it was added, has replaced another, or is {@link #REMOVED} */
    public record Event(String key, String value, boolean expired, long at) {

        /** Stands for the value of an event that says that the entry was removed. Nobody writes it. */
        public static final String REMOVED = "(removed)";

        public boolean isRemoval() {
            return value.equals(REMOVED);
        }
    }

    /**
     * One query cache.
     *
     * @param requested when the client asked for it
     * @param filled when the client got it
     * @param looks the last few, oldest first
     * @param lossyPartitions those for which it has told its application that events were lost
     */
    public record Cache(long requested, long filled, List<Look> looks, Set<Integer> lossyPartitions) {}

    /** @param values by key, for the keys of the kind {@code watched} */
    public record Look(long begun, long ended, Map<String, String> values) {}
}
