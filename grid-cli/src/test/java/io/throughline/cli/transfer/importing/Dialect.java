package io.throughline.cli.transfer.importing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes a table as another program does. The models are MariaDB 10.11, R 4.2, pandas 3 and the source of go-sqlcmd. */
enum Dialect {
    MYSQL,
    MYSQL_ENCLOSED,
    MYSQL_OPTIONALLY_ENCLOSED,
    ESCAPED_BY_QUOTES,
    R,
    PANDAS,
    SQLCMD,
    SQLCMD_TRIMMED;

    private static final List<String> NAMES = List.of("id", "title", "amount", "body");
    private static final int WIDTH = 30;
    private static final List<String> PIECES = List.of(
            "a", "n", "N", "0", "ä😀", " ", "\\", "\\", "\"", ",", ";", "|", "\t", "\n", "\r", "-", "NULL", "NA");

    record Row(
            long id,
            @Nullable String title,
            @Nullable Long amount,
            @Nullable String body) {

        List<@Nullable Object> cells() {
            return Arrays.asList(id, title, amount, body);
        }
    }

    /** The first row is an ordinary one, which shows how the file writes text, NULL and the end of a line. */
    List<Row> table(int randomRows, Random random) {
        List<Row> rows = new ArrayList<>(List.of(new Row(1, "a", null, "b")));
        for (int left = randomRows; left > 0; left--) {
            Long amount = random.nextInt(5) == 0 ? null : number(random);
            rows.add(new Row(number(random), text(random), amount, text(random)));
        }
        return rows;
    }

    private static long number(Random random) {
        return Long.parseLong(random.nextInt(-2000, 2000) + "0".repeat(random.nextInt(11)));
    }

    private @Nullable String text(Random random) {
        String text = random.ints(random.nextInt(6), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
        return random.nextInt(8) > 0 && canWrite(text) ? text : null;
    }

    /** Whether the program's file tells this text from every other, and from NULL. */
    boolean canWrite(String text) {
        return switch (this) {
            case MYSQL, MYSQL_ENCLOSED, MYSQL_OPTIONALLY_ENCLOSED, R -> true;
            // A closing quote behind a separator could also open the next field.
            case ESCAPED_BY_QUOTES -> !text.matches("(?s)[,;|\t\r\n].*|N[\r\n].*|N.*\"0.*");
            case PANDAS -> !text.isEmpty();
            case SQLCMD -> !text.matches("(?s).*[\r\n].*|.* |\\s*NULL\\s*");
            case SQLCMD_TRIMMED -> SQLCMD.canWrite(text) && !text.matches(".*[,;|\t].*");
        };
    }

    String write(List<Row> rows, Random random) {
        String separator = List.of(",", ";", "\t", "|").get(random.nextInt(4));
        String end = random.nextBoolean() ? "\n" : "\r\n";
        Function<List<?>, String> line =
                cells -> cells.stream().map(cell -> cell(cell, separator, end)).collect(Collectors.joining(separator));
        List<String> lines = new ArrayList<>(List.of(line.apply(NAMES)));
        rows.forEach(row -> lines.add(line.apply(row.cells())));
        if (this == R || this == PANDAS) {
            for (int index = 0; index < lines.size(); index++) {
                String number = index == 0 ? "" : Integer.toString(this == R ? index : index - 1);
                lines.set(index, cell(number, separator, end) + separator + lines.get(index));
            }
        } else if (this == SQLCMD || this == SQLCMD_TRIMMED) {
            lines.add(1, lines.get(0).replaceAll("[a-z ]", "-"));
            lines.add(end + "(" + rows.size() + " rows affected)");
        }
        return String.join(end, lines) + end;
    }

    private String cell(@Nullable Object value, String separator, String end) {
        String text = Objects.toString(value, "NULL");
        String quoted = '"' + text.replace("\"", "\"\"") + '"';
        return switch (this) {
            case MYSQL, MYSQL_ENCLOSED, MYSQL_OPTIONALLY_ENCLOSED ->
                value == null ? "\\N" : escaped(value, separator, end);
            case ESCAPED_BY_QUOTES ->
                value == null
                        ? "\"N"
                        : value instanceof String
                                ? '"' + text.replaceAll("[\"" + end.charAt(0) + "]", "\"$0") + '"'
                                : text;
            case R -> value instanceof Long number ? shortest(number, separator) : value == null ? "NA" : quoted;
            case PANDAS -> value == null ? "" : text.matches("(?s).*[\"\r\n" + separator + "].*") ? quoted : text;
            case SQLCMD -> {
                String padding = " ".repeat(WIDTH - text.length());
                yield value instanceof String ? text + padding : padding + text;
            }
            case SQLCMD_TRIMMED -> text;
        };
    }

    private String escaped(Object value, String separator, String end) {
        boolean enclosed = this == MYSQL_ENCLOSED || (this == MYSQL_OPTIONALLY_ENCLOSED && value instanceof String);
        String text =
                value.toString().replaceAll("[\\\\" + (enclosed ? "\"" : separator) + end.charAt(0) + "]", "\\\\$0");
        return enclosed ? '"' + text + '"' : text;
    }

    /** write.csv2 has semicolons and decimal commas. */
    private static String shortest(long number, String separator) {
        String scientific = String.format(Locale.ROOT, "%.14e", (double) number)
                .replaceFirst("\\.?0*e", "e")
                .replace('.', separator.equals(";") ? ',' : '.');
        String plain = Long.toString(number);
        return scientific.length() < plain.length() ? scientific : plain;
    }
}
