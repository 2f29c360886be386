package io.throughline.mapstore.row;

/**
 * What a load has found out about the end of a row. All times count from the start of its query.
 *
 * @param leftMillis {@link TimeToLive#NONE} if the row has no end
 * @param lifetime on a plain map, a negative time stands for the map's
 * @param ageMillis how much of that lifetime's time to live has passed
 */
public record RowTimes(long leftMillis, Lifetime lifetime, long ageMillis) {

    public static final RowTimes ENDLESS = new RowTimes(TimeToLive.NONE, Lifetime.ENDLESS, 0);

    public boolean isEndless() {
        return leftMillis == TimeToLive.NONE && lifetime.equals(Lifetime.ENDLESS);
    }
}
