package io.throughline.cli.transfer.csv;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;

/** When clocks go back, two instants have the same local time. In a key without a time zone, one row would replace the other. */
public final class KeyTimes {

    private KeyTimes() {}

    /** @throws IllegalArgumentException if another instant has the same local time */
    public static void requireDistinct(Instant instant, ZoneId zone) {
        if (zone.getRules()
                        .getValidOffsets(LocalDateTime.ofInstant(instant, zone))
                        .size()
                > 1) {
            throw new IllegalArgumentException("its local time occurs twice in " + zone
                    + ", so two rows could get one key. Write the local time without a zone, or pass --time-zone UTC");
        }
    }
}
