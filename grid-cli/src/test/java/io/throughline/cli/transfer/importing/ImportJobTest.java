package io.throughline.cli.transfer.importing;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.transfer.Compression;
import io.throughline.cli.transfer.FileFormat;
import io.throughline.cli.transfer.Limits;
import io.throughline.cli.transfer.TimeColumns;
import io.throughline.cli.transfer.csv.CsvOptions;
import io.throughline.cli.transfer.csv.CsvWriter;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file that was imported in part, and is then another one. */
class ImportJobTest {

    /** As long as what checkpoints once knew of a file: all that is corrected stands behind it. */
    private static final String LONG = "x".repeat(70_000);

    private static final String CSV =
            "key,value\nfirst," + LONG + "\ncity-1,Genova\ncity-2,Paris, France\ncity-3,Bonn\n";

    private final Map<String, Object> stored = new ConcurrentHashMap<>();
    private final List<String> said = new ArrayList<>();
    private long nanosEach;
    private boolean skipBad;
    private @Nullable Charset encoding;
    private Consumer<String> beforeWrite = key -> {};

    @TempDir
    private Path folder = Path.of("");

    private ImportJob.Report run(String name, String content, boolean restart) throws IOException {
        return run(Files.writeString(folder.resolve(name), content), restart);
    }

    private ImportJob.Report run(Path file, boolean restart) {
        FileFormat format = FileFormat.ofName(file.toString()).orElseThrow();
        CsvOptions csv = new CsvOptions("key", "value", null, null, false, null);
        Sink sink = (key, value) -> {
            LockSupport.parkNanos(nanosEach);
            beforeWrite.accept((String) key);
            stored.put((String) key, value);
            return CompletableFuture.completedFuture(value);
        };
        ImportJob job = new ImportJob(
                new ImportFile(
                        file,
                        format,
                        encoding,
                        new EntryDecoder(KeyType.text(), ValueType.of(ValueFormat.TEXT)),
                        csv,
                        Limits.DEFAULT),
                "kv",
                sink,
                new ImportJob.Options(8, skipBad, restart, Duration.ofSeconds(1)),
                said::add,
                new ProgressLine(new PrintStream(new ByteArrayOutputStream()), false));
        return job.run();
    }

    private void refuses(String name, String content, String... words) {
        assertThatThrownBy(() -> run(name, content, false)).isInstanceOfSatisfying(CommandFailed.class, failure -> {
            assertThat(failure.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
            assertThat(failure.text()).contains(words);
        });
    }

    private static final String CORRECTED = CSV.replace("Paris, France", "\"Paris, France\"");

    @Test
    void an_import_goes_on_where_the_line_was_corrected_that_ended_it() throws IOException {
        refuses("w.csv", CSV, "line 4: 3 fields", "goes on from line 4");

        ImportJob.Report report = run("w.csv", CORRECTED, false);

        assertThat(report)
                .extracting(ImportJob.Report::written, ImportJob.Report::fromLine)
                .containsExactly(2L, 4L);
        assertThat(stored)
                .containsEntry("city-2", "Paris, France")
                .containsEntry("city-3", "Bonn")
                .hasSize(4);
        assertThat(folder).isDirectoryContaining("glob:**/w.csv").isDirectoryNotContaining("glob:**/*.checkpoint");
    }

    @Test
    void a_correction_further_up_is_noticed_whatever_its_length() throws IOException {
        refuses("w.csv", CSV, "line 4");
        for (String city : List.of("Rome", "Torino", "Alessandria")) {
            refuses(
                    "w.csv",
                    CORRECTED.replace("Genova", city),
                    "w.csv has changed before line 4",
                    "Give --restart to begin from the start");
        }
        assertThat(stored).containsOnlyKeys("first", "city-1").containsEntry("city-1", "Genova");

        assertThat(run("w.csv", CORRECTED.replace("Genova", "Rome"), true).written())
                .isEqualTo(4);
        assertThat(stored).containsEntry("city-1", "Rome").containsOnlyKeys("first", "city-1", "city-2", "city-3");
    }

    @Test
    void a_key_that_a_spreadsheet_has_rounded_is_refused_unless_it_is_quoted_as_an_export_does() throws IOException {
        for (String key : List.of("4.00638E+12", "4,00638E+12", "4E+12", "1.23457e+12")) {
            refuses("w.csv", "key;value\r\n" + key + ";Pencil\r\n", "line 2: the key " + key, "has rounded");
        }
        assertThat(stored).isEmpty();

        CsvWriter export = new CsvWriter(TimeColumns.NONE);
        run("w.csv", export.header() + export.entry("4.00638E+12", "a", EntryEnd.NEVER) + "12E45,b\n1e+05,c\n", false);
        assertThat(stored).containsOnlyKeys("4.00638E+12", "12E45", "1e+05");

        run("earlier.csv", export.header() + "4E+12,a\n", false);
        assertThat(stored).as("an earlier release's export").containsKey("4E+12");
        assertThat(said).anyMatch(text -> text.contains("4E+12 looks like"));
    }

    @Test
    void lines_that_repeat_a_key_are_counted_and_named_also_if_the_import_stops() throws IOException {
        String lines = "key,value\na,1\nb,2\na,3\na,4\n";
        String summary = "2 lines repeated the key of an earlier line, and the last line of a key wins: 'a' in line 4,"
                + " 'a' in line 5.";

        assertThat(run("w.csv", lines, false).repeated()).isEqualTo(2);
        assertThat(said).containsExactly(summary);
        refuses("w.csv", lines + "c,5,6\n", "line 6", summary);
    }

    @Test
    void the_same_holds_for_ndjson() throws IOException {
        String file = "{\"key\":\"first\",\"value\":\"" + LONG
                + "\"}\n{\"key\":\"a\",\"value\":\"Genova\"}\n{\"key\":\"b\"\n";
        String corrected = file.replace("{\"key\":\"b\"\n", "{\"key\":\"b\",\"value\":\"2\"}\n");
        refuses("w.ndjson", file, "line 3: not JSON");

        refuses("w.ndjson", corrected.replace("Genova", "Rome"), "has changed before line 3");
        refuses("w.ndjson", corrected.replace("Genova", "Torino"), "has changed before line 3");
        assertThat(run("w.ndjson", corrected, false).fromLine()).isEqualTo(3);
    }

    @Test
    void an_import_that_ends_before_its_first_entry_leaves_nothing_to_go_on_with() throws IOException {
        refuses("w.csv", "key,value\na,b,c\n", "line 2: 3 fields", "0 entries were written. --skip-bad");

        assertThat(folder).isDirectoryNotContaining("glob:**/*.checkpoint");
        assertThat(run("w.csv", "key,value\na,b\n", false).written()).isEqualTo(1);
    }

    @Test
    void skip_bad_does_not_skip_the_rows_after_a_stray_quote() throws IOException {
        skipBad = true;
        String file = "key,value\na,1\nno value\nb,\"5 inch\nc,3\nd,4\n";

        refuses("w.csv", file, "line 4: has a quote that is never closed", "and 1 skipped", "goes on from line 4");

        assertThat(run("w.csv", file.replace("\"", ""), false).written()).isEqualTo(3);
    }

    @Test
    void an_import_has_skipped_all_only_if_none_of_its_runs_wrote_an_entry() throws IOException {
        refuses("w.csv", "key,value\na,1\nbad\n", "line 3");
        skipBad = true;
        assertThat(run("w.csv", "key,value\na,1\nbad\n", false).skippedAll()).isFalse();
        assertThat(run("w.csv", "key,value\n", false).skippedAll()).isFalse();

        refuses("w.csv", "key,value\nbad\n\"open\nbad\n", "goes on from line 3");
        assertThat(run("w.csv", "key,value\nbad\nbad\n", false).skippedAll()).isTrue();
    }

    @Test
    void gzip_is_recognised_under_any_name_and_can_be_resumed() throws IOException {
        Path file = Files.write(folder.resolve("w.csv"), Compression.gzipMember(CSV.getBytes(StandardCharsets.UTF_8)));
        assertThatThrownBy(() -> run(file, false)).hasMessageContaining("goes on from line 4");

        Files.write(file, Compression.gzipMember(CORRECTED.getBytes(StandardCharsets.UTF_8)));
        assertThat(run(file, false).written()).isEqualTo(2);
    }

    @Test
    void nothing_of_a_damaged_gzip_file_is_imported() throws IOException {
        skipBad = true;
        byte[] intact = Compression.gzipMember(CORRECTED.getBytes(StandardCharsets.UTF_8));
        byte[] wrongChecksum = intact.clone();
        wrongChecksum[intact.length - 5] ^= 1;
        byte[] cutInSecondHeader = Arrays.copyOf(intact, intact.length + 3);
        System.arraycopy(intact, 0, cutInSecondHeader, intact.length, 3);

        for (byte[] damaged : List.of(wrongChecksum, cutInSecondHeader, Arrays.copyOf(intact, intact.length - 10))) {
            Path file = Files.write(folder.resolve("w.csv.gz"), damaged);
            assertThatThrownBy(() -> run(file, false)).isInstanceOfSatisfying(CommandFailed.class, failure -> {
                assertThat(failure.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
                assertThat(failure.text()).contains("damaged or cut short", "Nothing was written");
            });
        }
        assertThat(stored).isEmpty();
    }

    @Test
    void other_compressed_files_are_named_and_not_read_as_text() {
        refuses("w.csv", "BZh91AY&SY…", "bzip2", "bzcat FILE |");
        refuses("w.csv", "PK\u0003\u0004…", "ZIP archive or a workbook");
    }

    @Test
    void a_full_heap_in_any_thread_ends_the_import_as_a_defect_that_can_be_resumed() throws IOException {
        for (int failingAttempt : List.of(1, 2)) { // the second attempt runs in another thread
            AtomicInteger attempts = new AtomicInteger();
            beforeWrite = key -> {
                if (key.equals("b")) {
                    if (attempts.incrementAndGet() == failingAttempt) {
                        throw new OutOfMemoryError("Java heap space");
                    }
                    throw new IllegalStateException("[REFUSED OVERLOADED] …");
                }
            };

            assertThatThrownBy(() -> run("w.csv", "key,value\na,1\nb,2\n", true))
                    .isInstanceOfSatisfying(CommandFailed.class, failure -> {
                        assertThat(failure.exitCode()).isEqualTo(ExitCode.DEFECT);
                        assertThat(failure.text()).contains("ran out of memory", "-Xmx", "goes on from line 3");
                    });
        }
        beforeWrite = key -> {};
        assertThat(run(folder.resolve("w.csv"), false).written()).isEqualTo(1);
    }

    /** As the import and its interruption do. */
    @Test
    void a_checkpoint_that_two_threads_write_is_of_one_place() throws IOException {
        Path file = Files.writeString(folder.resolve("w.csv"), "key,value\na,1\nb,2\n");
        ImportFile input = new ImportFile(
                file,
                FileFormat.CSV,
                null,
                new EntryDecoder(KeyType.text(), ValueType.of(ValueFormat.TEXT)),
                new CsvOptions("key", "value", null, null, false, null),
                Limits.DEFAULT);
        Position behindA = new Position(14, 3);
        Position behindB = new Position(18, 4);
        List<CompletableFuture<Position>> other = new ArrayList<>();
        try (ImportCheckpoint checkpoint = new ImportCheckpoint(input, "kv")) {
            checkpoint.write(() -> {
                other.add(CompletableFuture.supplyAsync(() -> write(checkpoint, behindB)));
                LockSupport.parkNanos(300_000_000);
                return behindA;
            });
            assertThat(other.get(0)).succeedsWithin(PATIENCE);
        }
        try (ImportCheckpoint checkpoint = new ImportCheckpoint(input, "kv")) {
            assertThat(checkpoint.read(said::add)).contains(behindB);
        }
    }

    private static Position write(ImportCheckpoint checkpoint, Position position) {
        try {
            return checkpoint.write(() -> position);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Such as the shell's {@code <(zcat big.csv.gz)}. */
    @Test
    void all_that_comes_through_a_pipe_is_imported() throws IOException, InterruptedException {
        Path pipe = folder.resolve("pipe.csv");
        new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor();
        String content =
                IntStream.range(0, 20_000).mapToObj(i -> "k" + i + ",1\n").collect(Collectors.joining());
        CompletableFuture<Path> writer = CompletableFuture.supplyAsync(() -> write(pipe, "key,value\n" + content));

        assertThat(run(pipe, false).written()).isEqualTo(20_000);

        assertThat(writer).succeedsWithin(PATIENCE);
        assertThat(stored).hasSize(20_000);
    }

    private static Path write(Path file, String content) {
        try {
            return Files.writeString(file, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_file_is_imported_where_no_checkpoint_can_be_written() throws IOException {
        Files.createDirectory(folder.resolve("w.csv.checkpoint.new"));
        nanosEach = 600_000_000;

        assertThat(run("w.csv", "key,value\na,1\nb,2\nc,3\n", false).written()).isEqualTo(3);

        assertThat(said).singleElement().asString().startsWith("if this import stops early, it cannot be resumed: ");
    }

    @Test
    void a_shorter_file_under_the_same_name_is_another_one() throws IOException {
        refuses("w.csv", CSV, "line 4");

        refuses("w.csv", "key,value\nfirst,1\n", "of another import");
    }

    @Test
    void utf_16_without_a_mark_needs_its_encoding_named() throws IOException {
        skipBad = true;
        for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Path file = Files.writeString(folder.resolve("w.ndjson"), "{\"key\":\"a\",\"value\":\"Köln\"}\n", charset);
            stored.clear();

            encoding = null;
            assertThatThrownBy(() -> run(file, false)).isInstanceOfSatisfying(CommandFailed.class, failure -> {
                assertThat(failure.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
                assertThat(failure.text()).contains("--encoding " + charset, "Nothing was written");
            });

            encoding = charset;
            run(file, false);
            assertThat(stored).containsExactly(Map.entry("a", "Köln"));
        }
    }

    /** Stored checkpoints rely on this. Line 3 has half of a surrogate pair. */
    @Test
    void a_checkpoint_counts_bytes_of_utf_8_with_the_mark_and_one_for_each_flaw() throws IOException {
        byte[] content = "\uFEFFkey,value\na,Köln\nb,?\nc,Bonn\n".getBytes(StandardCharsets.UTF_16LE);
        content[2 * 20 + 1] = (byte) 0xDC;
        Files.writeString(
                folder.resolve("w.csv.checkpoint"),
                "{\"map\":\"kv\",\"before\":\"fd3a5fbe1477ec14483010d7c42cfe3314349267b74cdec27641fdfaa6b16823\",\"offset\":25,\"line\":4}");

        assertThat(run(Files.write(folder.resolve("w.csv"), content), false).fromLine())
                .isEqualTo(4);
        assertThat(stored).containsExactly(Map.entry("c", "Bonn"));
    }

    @Test
    void options_for_csv_in_a_checkpoint_of_ndjson_do_not_keep_it_from_resuming() throws IOException {
        String first = "{\"key\":\"a\",\"value\":\"1\"}\n";
        refuses("w.ndjson", first + "{\n", "goes on from line 2");
        Path checkpoint = folder.resolve("w.ndjson.checkpoint");
        String written = Files.readString(checkpoint);

        Files.writeString(checkpoint, written.replace("key and value", "documents with the key in id"));
        refuses("w.ndjson", first, "with other columns");

        Files.writeString(
                checkpoint,
                written.replace("key and value", "id and value, with --escapes")
                        .replace("--null ''", "--null '\\\\N'")
                        .replace("\"--quotes\":\"\"", "\"--quotes\":\"true\""));
        assertThat(run("w.ndjson", first + first, false).fromLine()).isEqualTo(2);
    }

    @Test
    void other_columns_are_another_import() throws IOException {
        refuses("w.csv", CSV, "line 4");
        Path checkpoint = folder.resolve("w.csv.checkpoint");
        Files.writeString(checkpoint, Files.readString(checkpoint).replace("key and value", "id and value"));

        refuses("w.csv", CORRECTED, "with other columns, id and value");
    }

    /** They have a digest of the first 64 KiB and the place. */
    @Test
    void a_checkpoint_of_an_earlier_version_is_gone_on_with_as_far_as_it_can_be_checked()
            throws IOException, NoSuchAlgorithmException {
        byte[] bytes = CSV.getBytes(StandardCharsets.UTF_8);
        String head =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Arrays.copyOf(bytes, 1 << 16)));
        String earlier =
                "{\"map\":\"kv\",\"head\":\"" + head + "\",\"offset\":" + CSV.indexOf("city-2") + ",\"line\":4}";

        Files.writeString(folder.resolve("w.csv.checkpoint"), earlier);
        refuses("w.csv", CORRECTED.replace("Genova", "Rome"), "has changed before line 4");
        assertThat(run("w.csv", CORRECTED, false).fromLine()).isEqualTo(4);
        assertThat(stored).containsOnlyKeys("city-2", "city-3");
        assertThat(said).last().asString().contains("of an earlier version").contains("--restart");
    }
}
