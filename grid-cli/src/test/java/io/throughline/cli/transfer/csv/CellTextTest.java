package io.throughline.cli.transfer.csv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.cli.shards.SqlType;
import io.throughline.cli.transfer.csv.Spellings.DateOrder;
import io.throughline.cli.transfer.csv.Spellings.DecimalMark;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import java.io.IOException;
import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CellTextTest {

    private static final CellText UNTOLD = new CellText(new NumberText(null, false), new TimeText(null, null));
    private static final CellText GERMAN = new CellText(
            new NumberText(DecimalMark.COMMA, false), new TimeText(DateOrder.DMY, ZoneId.of("Europe/Berlin")));

    private static String json(CellText cells, Kind kind, String text) {
        return cells.json(
                new Column("c", "c", kind, false, false, true), new SqlType.Plain(kind), new CsvField(text, true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NUMERIC     | 1,5                          | 1.5
            NUMERIC     | 0,123                        | 0.123
            NUMERIC     | 1.234,50                     | 1234.50
            NUMERIC     | 12,34,567.5                  | 1234567.5
            NUMERIC     | −1 234                       | -1234
            DOUBLE      | -Infinity                    | "-Infinity"
            BIGINT      | 007.0                        | 7
            NUMERIC     | -2.025E+01                   | -2.025E+01
            NUMERIC     | -2,025E+01                   | -2.025E+01
            INTEGER     | 2.025E+03                    | 2025
            BIGINT      | NULL                         | null
            TEXT        | NULL                         | "NULL"
            BOOLEAN     | WAHR                         | true
            BOOLEAN     | No                           | false
            DATE        | 31.01.2026                   | "2026-01-31"
            DATE        | 1/31/2026 12:00 AM           | "2026-01-31"
            DATE        | Sept. 3, 2026                | "2026-09-03"
            DATE        | 20260131                     | "2026-01-31"
            DATE        | 0044-03-15 BC                | "0044-03-15 BC"
            TIME        | 1:30 pm                      | "13:30:00"
            TIMESTAMP   | 2026/1/31 9:05               | "2026-01-31T09:05:00"
            TIMESTAMPTZ | 1890-01-31 13:30:00+00:53:28 | "1890-01-31T13:30:00+00:53:28"
            """)
    void a_spelling_with_one_meaning_needs_no_option(Kind kind, String text, String json) {
        assertThat(json(UNTOLD, kind, text)).isEqualTo(json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NUMERIC     | 1,234             | --decimal-mark   | 1.234
            INTEGER     | 1.234             | --decimal-mark   | 1234
            DATE        | 01/02/2026        | --date-order     | "2026-02-01"
            TIMESTAMPTZ | 2026-07-01 12:00  | --time-zone      | "2026-07-01T12:00:00+02:00"
            TIMESTAMP   | 2026-07-01 12:00Z | --time-zone      | "2026-07-01T14:00:00"
            """)
    void a_spelling_with_two_meanings_needs_the_option_that_its_message_names(
            Kind kind, String text, String option, String json) {
        assertThatThrownBy(() -> json(UNTOLD, kind, text)).hasMessageContainingAll("the column 'c'", text, option);
        assertThat(json(GERMAN, kind, text)).isEqualTo(json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NUMERIC     | 1.5              | does not fit --decimal-mark comma
            NUMERIC     | 2.025E+01        | does not fit --decimal-mark comma
            INTEGER     | 2,025E+01        | no whole number
            NUMERIC     | 5 €              | no number
            BIGINT      | 1,23457E+11      | drops digits
            INTEGER     | 1,5              | no whole number
            BOOLEAN     | maybe            | no boolean
            DATE        | 01/31/2026       | does not fit --date-order dmy
            DATE        | 31.01.26         | no century
            DATE        | 30.02.2026       | FEBRUARY 30
            DATE        | 2026-01-31 13:30 | a date would lose
            DATE        | 46053            | yyyy-mm-dd
            TIME        | 13:30+01         | without a date or a zone
            TIMESTAMPTZ | 25.10.2026 02:30 | repeat
            BYTEA       | AP8=             | hexadecimal
            JSON        | 1,"admin":true   | no JSON
            """)
    void a_cell_that_does_not_fit_is_refused_with_the_cause(Kind kind, String text, String cause) {
        assertThatThrownBy(() -> json(GERMAN, kind, text)).hasMessageContaining(cause);
    }

    @Test
    void a_number_of_any_country_is_read_exactly_or_refused() {
        Random random = new Random(41);
        List<String> countries = List.of("en-US", "de-DE", "fr-FR", "de-CH", "sv-SE");
        for (int round = 0; round < 5_000; round++) {
            BigDecimal number = BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(5));
            DecimalFormatSymbols symbols = DecimalFormatSymbols.getInstance(
                    Locale.forLanguageTag(countries.get(random.nextInt(countries.size()))));
            String text = new DecimalFormat(random.nextBoolean() ? "#,##0.####" : "0.####", symbols).format(number);
            DecimalMark mark = symbols.getDecimalSeparator() == ',' ? DecimalMark.COMMA : DecimalMark.POINT;

            assertThat(new BigDecimal(new NumberText(mark, false).number(text))).isEqualByComparingTo(number);
            try {
                assertThat(new BigDecimal(UNTOLD.numbers().number(text))).isEqualByComparingTo(number);
            } catch (IllegalArgumentException refused) {
                assertThat(text).matches("\\D?\\d{1,3}[.,]\\d{3}");
            }
        }
    }

    @Test
    void a_time_in_any_order_is_read_exactly_or_refused() {
        Random random = new Random(41);
        Map<String, DateOrder> patterns = Map.of(
                "dd.MM.yyyy HH:mm", DateOrder.DMY,
                "M/d/yyyy h:mm a", DateOrder.MDY,
                "d-MMM-yyyy H:mm", DateOrder.DMY,
                "MMMM d, yyyy, hh:mm:ss a", DateOrder.MDY);
        for (int round = 0; round < 1_000; round++) {
            LocalDateTime time = LocalDateTime.of(1950, 1, 1, 0, 0).plusMinutes(random.nextInt(60_000_000));
            String expected = '"' + DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time) + '"';
            patterns.forEach((pattern, order) -> {
                String text = DateTimeFormatter.ofPattern(pattern, Locale.US).format(time);
                CellText told = new CellText(UNTOLD.numbers(), new TimeText(order, null));

                assertThat(json(told, Kind.TIMESTAMP, text)).isEqualTo(expected);
                try {
                    assertThat(json(UNTOLD, Kind.TIMESTAMP, text)).isEqualTo(expected);
                } catch (IllegalArgumentException refused) {
                    assertThat(refused).hasMessageContaining("--date-order");
                    assertThat(time.getDayOfMonth()).isLessThanOrEqualTo(12);
                }
            });
        }
    }

    @Test
    void any_cell_gives_one_json_value_or_a_message() throws IOException {
        Random random = new Random(41);
        ObjectMapper mapper = new ObjectMapper();
        List<String> pieces =
                List.of("0|1|12|234|2026|2026-01-31|13:30|.|,|-|+|/|:| |e|T|Z|PM|Jan|{|}|[|]|\"|\\|\\x|NULL|$|\n|="
                        .split("\\|", -1));
        List<Kind> kinds = List.of(Kind.values());
        int accepted = 0;
        for (int round = 0; round < 30_000; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(7), 0, pieces.size()).forEach(piece -> text.append(pieces.get(piece)));
            Kind kind = kinds.get(random.nextInt(kinds.size()));
            boolean array = random.nextInt(4) == 0;
            String json;
            try {
                Column column = new Column("c", "c", kind, array, false, true);
                json = GERMAN.json(
                        column, SqlType.of(column), new CsvField(array ? "{" + text + "}" : text.toString(), true));
            } catch (IllegalArgumentException refused) {
                assertThat(refused).hasMessageStartingWith("the column 'c' has");
                continue;
            }
            assertThat(mapper.readTree("[" + json + "]").size()).as(json).isOne();
            accepted++;
        }
        assertThat(accepted).isGreaterThan(3_000);
    }
}
