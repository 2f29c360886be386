package io.throughline.mapstore.config;

/** The reserved map in which locks, counters and references are stored. */
public final class LocksMap {

    public static final String NAME = "__throughline.locks";

    /**
     * The map's line in throughline.yaml. Sessions need rows that expire, and no {@code clear} or {@code evict} may reset a counter. The
     * key format allows a partitioning strategy, and makes the members store the Compact schemas that a reference needs.
     */
    public static final String DECLARATION =
            NAME + ": {key-format: any, value-format: text, semantics: cache, entry-ttl: row, whole-map-calls: refuse}";

    /** The largest serialized value of a reference. Its entry needs less than twice as much. */
    public static final int MAX_REFERENCE_BYTES = 512 * 1024;

    private LocksMap() {}

    public static boolean fits(GridMapConfig map) {
        return map.hasSerializedKeys()
                && map.valueFormat() == ValueFormat.TEXT
                && map.rowsExpire()
                && map.wholeMapCalls() == WholeMapCalls.REFUSE
                && map.maxValueBytes() >= 2 * MAX_REFERENCE_BYTES;
    }
}
