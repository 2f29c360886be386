package io.throughline.mapstore.row;

/**
 * What a load has found out about the end of a row. All times count from the start of its query.
 *
 * @param leftMillis {@link TimeToLive#NONE} if the row has no end
 * @param lifetime only the rows of plain maps have one that is not endless
 * @param ageMillis how much of that lifetime's time to live has passed
 */
public record RowTimes(long leftMillis, Lifetime lifetime, long ageMillis) {

    public boolean isEndless() {
        return leftMillis == TimeToLive.NONE && lifetime.equals(Lifetime.ENDLESS);
    }
}
