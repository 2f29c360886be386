package io.throughline.cli.transfer.ndjson;

import io.throughline.cli.transfer.csv.TimeText;
import io.throughline.mapstore.config.TableShape.Kind;
import java.time.DateTimeException;
import java.util.Set;
import java.util.regex.Pattern;

/** pandas and JavaScript write every date and time in one form, whatever its type. Such a string is read like a CSV cell. */
final class IsoTimes {

    private static final Set<Kind> KINDS = Set.of(Kind.DATE, Kind.TIMESTAMP, Kind.TIMESTAMPTZ);
    private static final Pattern FORM =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT([01]\\d|2[0-3])(:[0-5]\\d){2}(\\.\\d{1,9})?Z?");

    private IsoTimes() {}

    static boolean appliesTo(Kind column, String text) {
        return KINDS.contains(column) && FORM.matcher(text).matches();
    }

    /** @throws IllegalArgumentException if the column would lose a part of the time, or needs a zone */
    static String rewrite(Kind column, String text, TimeText times) {
        try {
            return times.rewrite(column, text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(text + ": " + e.getMessage(), e);
        }
    }
}
