package io.throughline.cli.transfer.csv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.cli.shards.SqlType;
import io.throughline.cli.shards.TypeCatalog;
import io.throughline.cli.transfer.JsonText;
import io.throughline.cli.transfer.csv.Spellings.DateOrder;
import io.throughline.cli.transfer.csv.Spellings.DecimalMark;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** PostgreSQL reads each rewritten cell as it does for a member, in a session whose date order and zone are not the file's. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class SqlTextTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final CellText UNTOLD = new CellText(new NumberText(null, true), new TimeText(null, null));
    private static final CellText GERMAN =
            new CellText(new NumberText(DecimalMark.COMMA, false), new TimeText(DateOrder.DMY, BERLIN));

    private final HandMadeServer server = HandMadeServer.start("lc_monetary = 'C'", "log_min_messages = fatal");
    private final Connection connection;
    private final Map<String, SqlType> types;

    SqlTextTest() throws SQLException {
        server.execute("postgres", """
                CREATE DOMAIN price AS money;
                CREATE DOMAIN cents AS numeric(12, 2);
                CREATE TYPE prices AS RANGE (subtype = price);
                CREATE TYPE note AS (before text, gone int, number int, after text);
                ALTER TYPE note DROP ATTRIBUTE gone;
                CREATE TYPE stay AS (guest text, cost price, slot tstzrange, days date[], rate numeric, length interval);
                CREATE TABLE cells (cost price, costs money[], band prices, days daterange, seasons datemultirange,
                    slot tstzrange, shift tsrange, span numrange, clock timetz, length interval, count int, counts int[],
                    total cents, rates numeric[], dates date[], note note, notes note[], stays stay[],
                    steps int4multirange, hashes bytea[], place point)""");
        connection = server.connect("postgres");
        one("SELECT set_config('TimeZone', 'Asia/Tokyo', false), set_config('DateStyle', 'ISO, MDY', false)");
        types = TypeCatalog.columnsOf(connection, "cells");
    }

    @AfterAll
    void stop() throws SQLException {
        try (server) {
            connection.close();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cost    | 12,50                                | 12.50
            cost    | -2,025E+01                           | -20.25
            cost    | 1.200                                | 1200
            cost    | (1.200,5 $)                          | -1200.50
            costs   | {"12,50", 3,NULL}                    | {12.50,3,NULL}
            costs   | ["12,50", 1.5]                       | {12.50,1.50}
            band    | ["0,5",1.000]                        | [0.50,1000]
            days    | [01.02.2026,03.04.2026)              | [2026-02-01,2026-04-03)
            days    | ["0044-03-15 BC",infinity)           | ["0044-03-15 BC",infinity)
            seasons | {(,01.02.2026), empty, [3.4.2026,)}  | {(,2026-02-01),[2026-04-03,)}
            slot    | [2026-07-01 10:00,)                  | [2026-07-01 08:00Z,)
            shift   | [01.07.2026 10:00Z,)                 | [2026-07-01 12:00,)
            span    | ["1,5",2.000)                        | [1.5,2000)
            clock   | 1:30 PM +02                          | 13:30+02
            clock   | 24:00:00-03:30                       | 24:00-03:30
            length  | 1,5 hours                            | 01:30
            length  | 1 000 hours                          | 1000:00
            length  | 1.000 days,2 mons -00:00:01,250      | 2 mons 1000 days -00:00:01.25
            length  | PT1.234S                             | 00:00:01.234
            length  | P1DT1,5H                             | 1 day 01:30
            length  | -3 -4:05:06                          | -3 days -04:05:06
            length  | P0001-02-03T04:05:06                 | 1 year 2 mons 3 days 04:05:06
            counts  | [0:1]={15.000,2}                     | [0:1]={15000,2}
            total   | 15.000                               | 15000
            rates   | {{"1,5",NaN},{1.200, 2}}             | {{1.5,NaN},{1200,2}}
            dates   | [["01.02.2026"],[null]]              | {{2026-02-01},{NULL}}
            notes   | [{"before":"1.000","number":"1.000"}]| {"(1.000,1000,)"}
            hashes  | {\\x41}                              | {A}
            place   | (1.200,5)                            | (1.2,5)
            """)
    void a_cell_is_read_as_the_options_say_and_its_output_is_read_without_them(
            String column, String cell, String meaning) throws SQLException {
        String expected = stored(column, JsonText.quoted(meaning));

        assertThat(imported(GERMAN, column, cell)).isEqualTo(expected);
        assertThat(imported(UNTOLD, column, expected)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | count  | 15.000                   | --decimal-mark
            false | counts | [15.000]                 | --decimal-mark
            false | total  | 15.000                   | --decimal-mark
            false | cost   | 1.200                    | --decimal-mark
            false | cost   | $12,50                   | --decimal-mark
            false | length | -3 4:05:06               | Give each part a sign
            false | length | 1,5 hours                | --decimal-mark
            false | days   | [01.02.2026,)            | --date-order
            false | slot   | [2026-07-01 10:00,)      | --time-zone
            true  | clock  | 13:30                    | --time-zone +01:00
            true  | slot   | [12026-07-01 10:00,)     | expected a date
            true  | days   | [today,)                 | expected a date
            true  | cost   | 1,234                    | 2 decimal places
            true  | cost   | 5 €                      | without a unit
            true  | costs  | {12,50}                  | two elements
            true  | rates  | [1,5]                    | two elements
            true  | rates  | [1.200]                  | a fraction in JSON
            true  | span   | [1,5,2,5)                | double quotes
            true  | notes  | [{"numbr":1}]            | no field 'numbr'
            """)
    void a_cell_that_could_be_misread_is_refused(boolean withOptions, String column, String cell, String cause) {
        assertThatThrownBy(() -> imported(withOptions ? GERMAN : UNTOLD, column, cell))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(column, cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.234.567,00 €    | 2 | -1.234,50 €   | -1234,50
            1.234.567,00 €    | 2 | 12.5          | 12,5
            kr. 1.234.567,00  | 2 | kr. 1.234,50- | -1234,50
            ￥1,234,567       | 0 | ￥-1,234      | -1234
            1.234.567 kr      | 0 | 1.234 kr      | 1234
            KD 1,234,567.000  | 3 | KD 1.234      | 1.234
            """)
    void money_is_written_in_the_servers_locale(String sample, int scale, String cell, String written) {
        assertThat(MoneyText.rewrite(cell, new SqlType.Money(sample, scale), UNTOLD.numbers()))
                .isEqualTo(written);
    }

    @Test
    void random_nested_values_keep_their_meaning() throws SQLException {
        Random random = new Random(7);
        String stays =
                "SELECT ARRAY[ROW(?::text, ?::text, '[' || ? || ',)', ARRAY[?::text, NULL], ?::text, ? || ' hours'), NULL]::text";
        for (int round = 0; round < 300; round++) {
            String guest = noise(random, 6);
            BigDecimal amount = BigDecimal.valueOf(random.nextInt() >> (4 + random.nextInt(28)), 2);
            String german = String.format(Locale.GERMANY, random.nextBoolean() ? "%,.2f" : "%.2f", amount);
            String plain = amount.toPlainString();
            ZonedDateTime time = LocalDate.ofEpochDay(random.nextInt(30_000))
                    .atTime(4 + random.nextInt(20), 30)
                    .atZone(BERLIN);
            String day = DateTimeFormatter.ofPattern("d.M.yyyy", Locale.ROOT).format(time);
            String cell = one(stays, guest, german, day + " " + time.toLocalTime(), day, german, german);
            String meaning = one(
                    stays,
                    guest,
                    plain,
                    time.toInstant().toString(),
                    time.toLocalDate().toString(),
                    plain,
                    plain);

            a_cell_is_read_as_the_options_say_and_its_output_is_read_without_them("stays", cell, meaning);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            note   | ("a ""b"" c",1, d)
            notes  | {"(a,1,\\"b c\\")",NULL}
            counts | {{1,"2"},{NULL, 4}}
            span   | ["1",22)
            steps  | {[1,2), empty,("3",)}
            """)
    void a_damaged_literal_is_refused_or_means_what_it_means_to_postgresql(String column, String intact)
            throws SQLException {
        Random random = new Random(7);
        int accepted = 0;
        for (int round = 0; round < 1_500; round++) {
            int place = random.nextInt(intact.length());
            String cell = intact.substring(0, place) + noise(random, 3) + intact.substring(place + random.nextInt(2));
            if (column.equals("steps")) {
                // PostgreSQL's parser of multiranges takes the character after an escaped space for the escaped one.
                cell = cell.replaceAll("\\\\\\s+", "");
            }
            String json = JsonText.quoted(cell);
            String value;
            try {
                value = imported(UNTOLD, column, cell);
            } catch (IllegalArgumentException | SQLException refused) {
                assertThatThrownBy(() -> stored(column, json), "%s", cell).isInstanceOf(SQLException.class);
                continue;
            }
            assertThat(value).as(cell).isEqualTo(stored(column, json));
            accepted++;
        }
        assertThat(accepted).isBetween(200, 1_300);
    }

    private static String noise(Random random, int longest) {
        String characters = "\"\\,(){}[] \n1a";
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(longest + 1), 0, characters.length())
                .forEach(index -> text.append(characters.charAt(index)));
        return text.toString();
    }

    private String imported(CellText cells, String name, String cell) throws SQLException {
        SqlType type = Objects.requireNonNull(types.get(name));
        SqlType element = type instanceof SqlType.ArrayOf array ? array.element() : type;
        Kind kind = element instanceof SqlType.Plain plain ? plain.kind() : Kind.OTHER;
        Column column = new Column(name, name, kind, type instanceof SqlType.ArrayOf, false, true);
        return stored(name, cells.json(column, type, new CsvField(cell, true)));
    }

    private String stored(String column, String json) throws SQLException {
        return one(
                "SELECT " + column + "::text FROM json_populate_record(NULL::cells, ?::json)",
                "{\"" + column + "\":" + json + "}");
    }

    private String one(String query, String... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            for (int index = 0; index < parameters.length; index++) {
                statement.setString(index + 1, parameters[index]);
            }
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        }
    }
}
