package io.throughline.cli.transfer.csv;

import io.throughline.cli.shards.SqlType;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.Spaces;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Warns once for each interval column that gets a number without a unit. Not thread-safe.
 *
 * <p>Such a number is not refused, because a file that means seconds has always been read correctly.
 */
public final class IntervalUnits {

    private static final Pattern NUMBER = Pattern.compile("[-+]?(?=[0.,]*+[1-9])[\\d.,]++([eE][-+]?\\d++)?");

    private final Set<String> warned = new HashSet<>();

    public void check(String column, SqlType type, String value, Consumer<String> say) {
        if (type == SqlType.Special.INTERVAL
                && NUMBER.matcher(Spaces.strip(value)).matches()
                && warned.add(column)) {
            say.accept("In the column '" + Excerpt.of(column) + "', " + Excerpt.of(value)
                    + " has no unit, so PostgreSQL reads it as seconds unless the column's type names a unit. pandas"
                    + " means milliseconds, and R may mean days. If seconds are wrong, write the file again with units"
                    + " (in pandas, with date_format='iso'), and pass --restart");
        }
    }
}
