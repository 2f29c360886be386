package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.Spaces;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Spaces that a file puts around its separators, as in {@code a , b} or in columns of one width. They belong to no field.
 *
 * @param before whether each separator has some before it
 * @param behind whether each separator has some behind it
 */
record CsvPadding(boolean before, boolean behind) {

    static final CsvPadding NONE = new CsvPadding(false, false);

    /** A space in the header alone may be a slip of whoever typed it, so the first row must have them too. */
    static CsvPadding of(List<CsvField> names, List<CsvField> firstRow) {
        int separators = names.size() - 1;
        boolean oneWidth = IntStream.range(0, Math.min(names.size(), firstRow.size()))
                .allMatch(column -> firstRow.get(column).text().length()
                        == names.get(column).text().length());
        return new CsvPadding(
                names.stream().limit(separators).allMatch(CsvField::endsWithSpace)
                        && (oneWidth || firstRow.stream().limit(separators).allMatch(CsvField::mayEndWithPadding)),
                names.stream().skip(1).allMatch(CsvField::beginsWithSpace)
                        && firstRow.stream().skip(1).allMatch(CsvField::mayBeginWithPadding));
    }

    /** Without quotes a key has no outer spaces of its own. */
    String key(CsvField field) {
        return !field.quoted() && (before || behind) ? Spaces.strip(field.text()) : field.text();
    }

    /** @param name of its column, which tells whether there is padding at the line's ends too */
    String value(CsvField field, CsvField name) {
        return field.quoted()
                ? field.text()
                : Spaces.strip(field.text(), behind && name.beginsWithSpace(), before && name.endsWithSpace());
    }
}
