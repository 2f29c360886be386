package io.throughline.cli.transfer.exporting;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.cli.transfer.EntryWriter;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.TimeColumns;
import io.throughline.cli.transfer.csv.CsvWriter;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpreadsheetTest {

    private final List<String> said = new ArrayList<>();

    @Test
    void plain_csv_stays_exact_and_warns_once_of_formulas() {
        for (String formula : List.of("=1+1", "@SUM(A1)", "+A1", "-2+3", "\t=1")) {
            said.clear();
            EntryWriter writer = ExportJob.writer(
                    FileFormat.CSV, KeyType.text(), ValueType.of(ValueFormat.TEXT), TimeColumns.NONE, said::add);

            assertThat(writer.entry("first", formula, EntryEnd.NEVER))
                    .isEqualTo(new CsvWriter(TimeColumns.NONE).entry("first", formula, EntryEnd.NEVER));
            writer.entry(formula, "second", EntryEnd.NEVER);

            assertThat(said).singleElement().asString().contains("value of key 'first'", "--format spreadsheet");
        }
    }

    @Test
    void numbers_and_ordinary_text_cause_no_warning() {
        EntryWriter writer = ExportJob.writer(
                FileFormat.CSV, KeyType.text(), ValueType.of(ValueFormat.TEXT), TimeColumns.NONE, said::add);

        List.of("", "-", "-5", "+1.5e3", "a=b", "me@example.org")
                .forEach(text -> writer.entry("key", text, EntryEnd.NEVER));

        assertThat(said).isEmpty();
    }

    @Test
    void the_spreadsheet_form_marks_every_place_where_a_cell_may_begin() {
        EntryWriter writer = ExportJob.writer(
                FileFormat.SPREADSHEET, KeyType.text(), ValueType.of(ValueFormat.TEXT), TimeColumns.NONE, said::add);

        assertThat(writer.entry("007", "=1+1;=2+2\n@A1;b", EntryEnd.NEVER))
                .isEqualTo("\"'007\",\"'=1+1;'=2+2\n'@A1;b\"\n");
        assertThat(said).isEmpty();
    }
}
