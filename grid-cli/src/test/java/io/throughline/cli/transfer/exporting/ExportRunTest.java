package io.throughline.cli.transfer.exporting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.transfer.Checkpoint;
import io.throughline.cli.transfer.ReadBefore;
import io.throughline.cli.transfer.TimeColumns;
import io.throughline.cli.transfer.csv.CsvWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportRunTest {

    @TempDir
    private Path folder = Path.of("");

    @Test
    void its_checkpoint_knows_what_was_written_whichever_run_wrote_it() throws IOException {
        Path file = Files.writeString(folder.resolve("kv.ndjson"), "first\nwritten after the checkpoint");
        Checkpoint checkpoint = Checkpoint.of(file);
        try (ExportFile output = ExportFile.open(file, 6, false)) {
            output.write("second\n");
            ProgressLine progress = new ProgressLine(new PrintStream(new ByteArrayOutputStream()), false);
            ExportCheckpoint start = new ExportCheckpoint("kv", "NDJSON", 6, "", 1, List.of());
            new ExportRun(output, () -> "", start, Optional.of(checkpoint), progress).run(1, (number, range) -> {
                throw new AssertionError("there is no range to read");
            });
        }

        ExportCheckpoint written = ExportCheckpoint.of(checkpoint.read().orElseThrow());

        assertThat(file).content().isEqualTo("first\nsecond\n");
        try (ReadBefore before = new ReadBefore(Files.newInputStream(file))) {
            assertThat(written.before()).isEqualTo(before.digest(written.bytes()));
            assertThat(before.isBeginOfLine(13)).isTrue();
        }
    }

    @Test
    void a_range_whose_reader_fails_by_whatever_ends_the_export() throws IOException {
        KeyRange range = new KeyRange("shard-1", Set.of(0), null, null);
        ExportCheckpoint start = new ExportCheckpoint("kv", "NDJSON", 0, "", 0, List.of(RangeProgress.none(range)));
        ProgressLine progress = new ProgressLine(new PrintStream(new ByteArrayOutputStream()), false);
        try (ExportFile output = ExportFile.stream(new ByteArrayOutputStream(), false)) {
            ExportRun run = new ExportRun(output, () -> "", start, Optional.empty(), progress);

            assertThatThrownBy(() -> run.run(1, (number, from) -> withoutConnections(run, range)))
                    .isInstanceOfSatisfying(
                            CommandFailed.class,
                            failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.DEFECT))
                    .hasMessageContaining("java.lang.NullPointerException");
        }
    }

    @SuppressWarnings("NullAway")
    private static RangeReader withoutConnections(ExportRun run, KeyRange range) {
        return new RangeReader(
                null, null, null, null, new CsvWriter(TimeColumns.NONE), run.blocks(), 0, RangeProgress.none(range));
    }
}
