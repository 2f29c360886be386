package io.throughline.cli.transfer.csv;

import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * What the user has said about the numbers and times of a CSV file. Where a part is null, a cell that depends on it is refused.
 *
 * @param zone the zone of a time that names none
 */
public record Spellings(
        @Nullable DecimalMark decimalMark,
        @Nullable DateOrder dateOrder,
        @Nullable ZoneId zone) {

    /** The character before a number's fraction. The other one may separate thousands. */
    public enum DecimalMark {
        POINT,
        COMMA
    }

    /** The order of day and month in a date that ends with the year. */
    public enum DateOrder {
        DMY,
        MDY
    }
}
