package io.throughline.cli.transfer.csv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.cli.transfer.Limits;
import io.throughline.cli.transfer.LineLimit;
import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.Parsed;
import io.throughline.cli.transfer.TimeColumns;
import io.throughline.cli.transfer.Utf8Stream;
import io.throughline.mapstore.row.EntryEnd;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CsvTest {

    private static final CsvOptions KEY_AND_VALUE = new CsvOptions("key", "value", null, null, false, null);

    private final List<String> said = new ArrayList<>();
    private LineLimit limit = Limits.DEFAULT;

    private CsvReader open(byte[] file, CsvOptions options) throws IOException {
        LineReader lines = new LineReader(Utf8Stream.of(new ByteArrayInputStream(file), null), 0, 1, limit);
        return new CsvReader(lines, CsvHeader.read(lines, options), options.skipNull(), said::add);
    }

    private CsvReader open(String file, String key, String value) throws IOException {
        return open(file.getBytes(UTF_8), new CsvOptions(key, value, null, null, false, null));
    }

    private List<Parsed> read(byte[] file, CsvOptions options) throws IOException {
        CsvReader reader = open(file, options);
        List<Parsed> all = new ArrayList<>();
        for (Parsed next = reader.read(); next != null; next = reader.read()) {
            all.add(next);
        }
        return all;
    }

    private List<Parsed> read(String file) throws IOException {
        return read(file.getBytes(UTF_8), KEY_AND_VALUE);
    }

    /** As key=value, and as line: reason where it is malformed. */
    private List<String> entries(String file) throws IOException {
        return entries(read(file));
    }

    private static List<String> entries(List<Parsed> all) {
        return all.stream()
                .map(parsed -> parsed instanceof Parsed.Entry entry
                        ? entry.key() + "=" + entry.value()
                        : parsed.line() + ": " + ((Parsed.Malformed) parsed).reason())
                .toList();
    }

    @Test
    void what_is_written_is_read_again() throws IOException {
        CsvWriter writer = new CsvWriter(TimeColumns.NONE);
        List<String> awkward = List.of(
                "plain",
                "",
                " ",
                "a,b",
                "say \"hi\"",
                "two\nlines",
                "cr\r\nlf",
                "c\rr",
                "ä€😀",
                " x",
                "x\u00A0",
                "a;b\tc|d");
        StringBuilder file = new StringBuilder(writer.header());
        awkward.forEach(text -> file.append(writer.entry(text + "k" + text, text, EntryEnd.NEVER)));

        assertThat(entries(file.toString()))
                .isEqualTo(awkward.stream()
                        .map(text -> text + "k" + text + "=" + text)
                        .toList());
        assertThat(said).isEmpty();
    }

    @Test
    void columns_are_found_by_name() throws IOException {
        assertThat(open("a,body,id\n1,2,3\n", "id", "body").read()).isEqualTo(new Parsed.Entry(2, 16, 3, "3", "2"));
        assertThatThrownBy(() -> open("a,b\n", "key", "b")).hasMessageContaining("no column 'key', only a, b");
        assertThatThrownBy(() -> open("", "key", "value")).hasMessageContaining("empty");
    }

    @Test
    void capitals_and_spaces_in_the_header_name_the_same_columns() throws IOException {
        assertThat(entries("Key,VALUE\na,1\n")).containsExactly("a=1");
        assertThat(entries("\u00A0key , value\na,1\n")).containsExactly("a=1");
        assertThat(entries("Value,value,key\nno,1,a\n")).containsExactly("a=1");
    }

    @Test
    void the_header_tells_the_separator() throws IOException {
        assertThat(entries("key;value\na;1,5\n")).containsExactly("a=1,5");
        assertThat(entries("key\tvalue\na\t1;5\n")).containsExactly("a=1;5");
        assertThat(entries("id|key|value\n7|a|\"1|5\"\n")).containsExactly("a=1|5");
        assertThat(entries(read(
                        "key^value\na^1,5\n".getBytes(UTF_8), new CsvOptions("key", "value", '^', null, false, null))))
                .containsExactly("a=1,5");
        assertThatThrownBy(() -> read("key^value\na^1\n"))
                .hasMessageContaining("no column 'key', only key^value")
                .hasMessageContaining("--separator");
    }

    @Test
    void a_title_above_the_header_is_no_entry() throws IOException {
        assertThat(entries("Customers 2026\n\nkey,value\na,1\n")).containsExactly("a=1");
        assertThat(entries("Customers 2026;;\nkey;value;\na;1;\n")).containsExactly("a=1");
        assertThat(entries("sep=;\nkey;value\na;1\n")).containsExactly("a=1");
        assertThatThrownBy(() -> read("b,2\nkey,value\na,1\n"))
                .hasMessageContaining("line 1: ")
                .hasMessageContaining("line 2");
    }

    @Test
    void a_name_may_go_over_several_lines() throws IOException {
        assertThat(entries("key,\"price\n(EUR)\",value\na,x,1\n")).containsExactly("a=1");
    }

    @Test
    void a_header_that_comes_again_is_no_entry() throws IOException {
        assertThat(entries("key;value\na;1\nkey;value\nb;2\n"))
                .satisfiesExactly(
                        before -> assertThat(before).isEqualTo("a=1"),
                        header -> assertThat(header).startsWith("3: the header comes again"),
                        after -> assertThat(after).isEqualTo("b=2"));
        assertThat(entries("\"key\",\"value\"\n\"a\",\"1\"\n\"key\",\"value\"\n")
                        .get(1))
                .startsWith("3: the header comes again");
        CsvWriter writer = new CsvWriter(TimeColumns.NONE);
        assertThat(entries(writer.header() + writer.entry("key", "value", EntryEnd.NEVER)))
                .containsExactly("key=value");
    }

    @Test
    void two_columns_of_one_name_are_not_guessed_between() {
        assertThatThrownBy(() -> read("key,value,value\na,1,2\n"))
                .hasMessageContaining("line 1: the columns 2 and 3 are both named 'value'");
        assertThatThrownBy(() -> read("Key,KEY,value\na,b,2\n")).hasMessageContaining("both named 'key'");
    }

    @Test
    void rows_that_a_spreadsheet_left_empty_are_no_entries() throws IOException {
        assertThat(entries("key,value\r\na,1\r\n,\r\n\r\n , \r\nb,2\r\n,\r\n,,\r\n"))
                .containsExactly("a=1", "b=2");
    }

    @Test
    void lines_may_end_as_on_any_system() throws IOException {
        for (String end : List.of("\n", "\r\n", "\r", "\r\r\n")) {
            assertThat(entries("key,value" + end + "a,1" + end + "b,\"2" + end + "3\"" + end))
                    .containsExactly("a=1", "b=2" + end + "3");
        }
    }

    @Test
    void a_byte_order_mark_names_the_encoding() throws IOException {
        String file = "key,value\nä,Müller😀\n";
        for (String name : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
            assertThat(entries(read(("\uFEFF" + file).getBytes(Charset.forName(name)), KEY_AND_VALUE)))
                    .as(name)
                    .containsExactly("ä=Müller😀");
        }
    }

    @Test
    void spaces_belong_to_a_quoted_key_only() throws IOException {
        assertThat(entries("Key,Value\na ,1\n\" a\",2\nb\u00A0,3\nc, 4 \n"))
                .satisfiesExactly(
                        spaced -> assertThat(spaced).startsWith("2: the key 'a ' begins or ends with a space"),
                        quoted -> assertThat(quoted).isEqualTo(" a=2"),
                        noBreak -> assertThat(noBreak).startsWith("4: the key"),
                        value -> assertThat(value).isEqualTo("c= 4 "));
        assertThat(entries("key, value\na , 1\nb, \" 2\" \n")).containsExactly("a=1", "b= 2");
    }

    @Test
    void a_value_keeps_its_outer_spaces_unless_the_file_pads_its_columns() throws IOException {
        assertThat(entries("key,value \na, 1 \nb,2 \n")).containsExactly("a= 1 ", "b=2 ");
        assertThat(entries("key, value\na,1\nb, 2\n")).containsExactly("a=1", "b= 2");
        assertThat(entries("value ,key\n1,a\n2 ,b\n")).containsExactly("a=1", "b=2 ");

        assertThat(entries("key, value\n,\na, 1 \nb, 2\n")).containsExactly("a=1 ", "b=2");
        assertThat(entries(" key | value \n a   | 1 \n b   | \" 2\" \n")).containsExactly("a=1", "b= 2");
        assertThat(entries("key  ,value  \nk-001,1234567\nk-2  ,12     \n")).containsExactly("k-001=1234567", "k-2=12");
    }

    @Test
    void the_text_format_of_postgresql_is_read_once_it_is_named() throws IOException {
        String file =
                "key\tvalue\nlines\tone\\ntwo\\\\n\\t\nnull\t\\N\nempty\t\njson\t{\"a\": \"\\\\n\"}\nquoted\t\"x\"\n";

        assertThat(entries(read(file.getBytes(UTF_8), new CsvOptions("key", "value", null, true, true, null))))
                .containsExactly("lines=one\ntwo\\n\t", "empty=", "json={\"a\": \"\\n\"}", "quoted=\"x\"");
        assertThat(said).isEmpty();
        assertThat(entries(file))
                .satisfiesExactly(
                        lines -> assertThat(lines)
                                .startsWith("2: has a backslash")
                                .contains("--escapes", "--no-escapes"),
                        isNull -> assertThat(isNull).startsWith("3: has a backslash"),
                        empty -> assertThat(empty).isEqualTo("empty="),
                        json -> assertThat(json).startsWith("5: has a quote").contains("--escapes"),
                        quoted -> assertThat(quoted).isEqualTo("quoted=x"));
        assertThat(said)
                .hasSize(2)
                .last()
                .asString()
                .startsWith("line 6: quotes around a field")
                .contains("--escapes");
        assertThatThrownBy(() -> read("a\t1\nb\t2\n")).hasMessageContaining("put a line with the names above it");
    }

    @Test
    void a_backslash_that_can_only_stand_for_itself_does() throws IOException {
        String paths = "a\tC:\\Users\nb\tC:\\new\n";

        assertThat(entries(read(
                        ("key\tvalue\n" + paths).getBytes(UTF_8),
                        new CsvOptions("key", "value", null, false, false, null))))
                .containsExactly("a=C:\\Users", "b=C:\\new");
        assertThat(entries("\"key\"\t\"value\"\n" + paths)).containsExactly("a=C:\\Users", "b=C:\\new");
        assertThat(entries("key\tvalue\n" + paths).get(0)).isEqualTo("a=C:\\Users");
        assertThat(entries("key,value\nb,C:\\new\nn,\\N\n")).containsExactly("b=C:\\new", "n=\\N");
        assertThat(entries(read(
                        ("key\tvalue\n" + paths).getBytes(UTF_8),
                        new CsvOptions("key", "value", null, true, false, null))))
                .satisfiesExactly(
                        unknown -> assertThat(unknown)
                                .startsWith("2: has a backslash")
                                .contains("--no-escapes"),
                        newLine -> assertThat(newLine).isEqualTo("b=C:\new"));
    }

    @Test
    void null_is_told_from_empty_text() throws IOException {
        String file = "key,value\nnull,\nempty,\"\"\nnull-2,\n";

        assertThat(entries(file)).containsExactly("null=", "empty=", "null-2=");
        assertThat(said.get(0)).startsWith("line 2: the key null");
        assertThat(said)
                .hasSize(2)
                .last()
                .asString()
                .startsWith("line 2: no value")
                .contains("--skip-null");
        assertThat(entries(read(file.getBytes(UTF_8), new CsvOptions("key", "value", null, null, true, null))))
                .containsExactly("empty=");
    }

    @Test
    void an_entry_over_several_lines_is_named_by_its_first() throws IOException {
        List<Parsed> all = read("key,value\na,\"1\n2\n3\"\nb,4\n");

        assertThat(all.get(0)).isEqualTo(new Parsed.Entry(2, 20, 5, "a", "1\n2\n3"));
        assertThat(all.get(1)).isEqualTo(new Parsed.Entry(5, 24, 6, "b", "4"));
    }

    @Test
    void every_mistake_names_its_line_and_the_next_entry_is_read() throws IOException {
        List<Parsed> all = read("key,value\na,b,c\nd\"x,e\n\"f\"g,h\ni,j\n");

        assertThat(all.subList(0, 3)).extracting(Parsed::line).containsExactly(2L, 3L, 4L);
        assertThat(all.subList(0, 3))
                .extracting(parsed -> ((Parsed.Malformed) parsed).reason())
                .satisfiesExactly(
                        reason -> assertThat(reason).contains("3 fields, but the header has 2"),
                        reason -> assertThat(reason).contains("not quoted"),
                        reason -> assertThat(reason).contains("behind a closing quote"));
        assertThat(all.get(3)).isInstanceOf(Parsed.Entry.class);
    }

    @Test
    void a_quote_that_is_never_closed_says_how_far_it_goes() throws IOException {
        List<Parsed> all = read("key,value\na,\"1\nb,2\nc,3\n");

        assertThat(all).singleElement().isInstanceOf(Parsed.Malformed.class);
        assertThat(((Parsed.Malformed) all.get(0)).reason())
                .contains("never closed")
                .contains("up to line 4");
    }

    @Test
    void lines_that_a_stray_quote_may_have_swallowed_can_not_be_skipped() throws IOException {
        limit = Limits.FORTY_BYTES;
        for (String rows : List.of(
                "b,\"5 inch\nc,3\n",
                "b,\"5 inch\nc,3\nd,\"4\"\n",
                "b\"x,\"first line\nk,not an entry\nlast line\"\n",
                "b,\"5 inch\n" + "c,3\n".repeat(20),
                "b,\"" + "x".repeat(50) + "\nk,not an entry\nlast line\"\n")) {
            assertThat(read("key,value\n" + rows).get(0))
                    .as(rows)
                    .isInstanceOfSatisfying(Parsed.Malformed.class, row -> {
                        assertThat(row.line()).isEqualTo(2);
                        assertThat(row.skippable()).isFalse();
                    });
        }
    }

    @Test
    void a_bad_row_whose_end_is_certain_is_skipped_as_a_whole() throws IOException {
        limit = Limits.FORTY_BYTES;
        String file = "key,value\na,\"Müller\nk,not an entry\n\"\nb,\"" + "x".repeat(50) + "\"\nc,3\nd,\"5 inch\n\n";

        List<Parsed> all = read(file.getBytes(Charset.forName("windows-1252")), KEY_AND_VALUE);

        assertThat(all).noneMatch(row -> row instanceof Parsed.Malformed bad && !bad.skippable());
        assertThat(entries(all))
                .satisfiesExactly(
                        encoding -> assertThat(encoding).startsWith("2: not UTF-8"),
                        length -> assertThat(length).startsWith("5: longer than the limit of 40 bytes"),
                        good -> assertThat(good).isEqualTo("c=3"),
                        last -> assertThat(last).startsWith("7: has a quote that is never closed"));
    }

    @Test
    void the_number_of_fields_and_the_size_of_the_header_have_limits() throws IOException {
        assertThat(entries("key,value\n" + ",".repeat(100_000) + "\n"))
                .containsExactly("2: has more than 65536 fields");
        assertThatThrownBy(() -> read("\"title\n" + "a,1\n".repeat(200) + "\"\nkey,value\n"))
                .hasMessage("line 1: has a quote that is never closed");
    }

    @Test
    void what_only_an_old_export_explains_is_read_with_a_warning() throws IOException {
        assertThat(entries("key,value\n a,1\nb ,2\nkey,value\n")).containsExactly(" a=1", "b =2", "key=value");
        assertThat(said)
                .satisfiesExactly(
                        spaces -> assertThat(spaces).startsWith("line 2: the key ' a' begins or ends with a space"),
                        header -> assertThat(header).startsWith("line 4: read as the key 'key'"));
    }

    @Test
    void text_of_an_old_code_page_is_refused_with_the_way_out_and_read_where_it_is_named() throws IOException {
        byte[] file = "key,value\na,1\nb,Müller\nc,3\n".getBytes(Charset.forName("windows-1252"));

        assertThat(entries(read(file, KEY_AND_VALUE)))
                .satisfiesExactly(
                        before -> assertThat(before).isEqualTo("a=1"),
                        refused -> assertThat(refused)
                                .startsWith("3: not UTF-8 (byte FC)")
                                .contains("--encoding windows-1252")
                                .contains("iconv -f WINDOWS-1252 -t UTF-8"),
                        after -> assertThat(after).isEqualTo("c=3"));

        LineReader lines = new LineReader(
                Utf8Stream.of(new ByteArrayInputStream(file), Charset.forName("windows-1252")), 0, 1, Limits.DEFAULT);
        lines.read();
        lines.read();
        assertThat(lines.read()).extracting(LineReader.Line::text).isEqualTo("b,Müller");
    }

    @Test
    void what_is_no_text_in_the_encoding_that_was_named_has_its_line_too() throws IOException {
        byte[] cut = {(byte) 0xFF, (byte) 0xFE, 'a', 0, '\n', 0, 0, (byte) 0xDC, '\n', 0, 'b', 0, '\n', 0, 'c'};
        LineReader lines = new LineReader(Utf8Stream.of(new ByteArrayInputStream(cut), null), 0, 1, Limits.DEFAULT);

        assertThat(lines.read()).extracting(LineReader.Line::text).isEqualTo("a");
        assertThat(lines.read()).extracting(LineReader.Line::flaw).asString().contains("not text in the encoding");
        assertThat(lines.read()).extracting(LineReader.Line::text).isEqualTo("b");
        assertThat(lines.read()).extracting(LineReader.Line::flaw).asString().contains("not text in the encoding");
    }
}
