package io.throughline.mapstore.table;

/**
 * A key's row on one node.
 *
 * @param partition the row's own column; −1 where there is no row
 * @param writtenAt microseconds since 1970 on the shard's clock
 * @param signature a hash of all that is in the row
 * @param expired whether the row still has a value, but its expiry time has passed on the node's clock. The signature does not depend
 *     on that, so nodes whose clocks differ still agree.
 */
public record AuditedRow(String key, int partition, HeldValue value, long writtenAt, long signature, boolean expired) {

    public static AuditedRow missing(String key) {
        return new AuditedRow(key, -1, HeldValue.NONE, 0, 0, false);
    }

    public boolean present() {
        return partition >= 0;
    }

    /** Returns the value that a member may hold for this row. */
    public HeldValue entry() {
        return expired ? HeldValue.NONE : value;
    }

    /** Compares every column, including those that only the grid uses. */
    public boolean sameAs(AuditedRow other) {
        return signature == other.signature && partition == other.partition;
    }

    @Override
    public String toString() {
        if (!present()) {
            return "no row";
        }
        return value.present() ? value + (expired ? ", expired" : "") : "a tombstone";
    }
}
