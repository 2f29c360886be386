package io.throughline.mapstore.table;

import io.throughline.mapstore.attempt.Attempt;

/**
 * One transmission of a direct write.
 *
 * @param deadline later than that of every copy that was sent before
 * @param seal whether such copies may still arrive. None of them can take effect once this one has committed, whatever becomes of the write.
 * @param forgottenFrom nothing is written if the oldest operation that the row remembers was taken at this time or later, because an
 *     earlier copy may have been taken before it and then forgotten
 * @param read matters only for a fill
 */
public record DirectCopy(DirectWrite write, long deadline, boolean seal, long forgottenFrom, ReadTime read) {

    public DirectCopy(DirectWrite write, long deadline, boolean seal, long forgottenFrom) {
        this(write, deadline, seal, forgottenFrom, ReadTime.UNKNOWN);
    }

    public RowWrite row() {
        return new RowWrite(write.address(), write.value(), new Attempt(deadline, write.id()));
    }
}
