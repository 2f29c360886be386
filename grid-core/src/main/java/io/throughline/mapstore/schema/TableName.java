package io.throughline.mapstore.schema;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A table's name as throughline.yaml has it. A part in double quotes is taken exactly, and the schema is {@code public} if none is named. */
public record TableName(Part schema, Part table) {

    /** @param spellings what the part can mean, the likeliest first */
    record Part(List<String> spellings) {

        /** SQL reads a name without quotes in lower case. A name that exists only with its capitals is accepted too. */
        static Part of(String written) {
            if (written.startsWith("\"")) {
                return new Part(
                        List.of(written.substring(1, written.length() - 1).replace("\"\"", "\"")));
            }
            return new Part(List.of(written.toLowerCase(Locale.ROOT), written));
        }
    }

    private static final String PART = "(\"(?:[^\"]|\"\")++\"|[^\".]++)";
    private static final Pattern NAME = Pattern.compile("(?:" + PART + "\\.)?" + PART);

    public static Optional<TableName> parse(String written) {
        Matcher name = NAME.matcher(written);
        return name.matches()
                ? Optional.of(new TableName(
                        Part.of(Objects.requireNonNullElse(name.group(1), "public")), Part.of(name.group(2))))
                : Optional.empty();
    }
}
