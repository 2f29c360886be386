package io.throughline.cli.transfer.importing;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastException;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.transfer.EntryReader;
import io.throughline.cli.transfer.Limits;
import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.ndjson.NdjsonReader;
import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.ValueType;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Against a place that answers late, in any order, and not always well. */
class ImporterTest {

    private final ScheduledExecutorService later = Executors.newScheduledThreadPool(4);
    private final Map<Object, Object> stored = new ConcurrentHashMap<>();
    private final List<String> complaints = new ArrayList<>();
    private final Random random = new Random(3);
    private Window window = new Window(16, 512 << 20, Duration.ofMinutes(1));

    @AfterEach
    void stop() {
        later.shutdownNow();
    }

    private CompletableFuture<Object> storeLater(Object key, Object value) {
        CompletableFuture<Object> answer = new CompletableFuture<>();
        var unused = later.schedule(
                () -> {
                    stored.put(key, value);
                    answer.complete(value);
                },
                random.nextInt(3_000),
                TimeUnit.MICROSECONDS);
        return answer;
    }

    private Importer importer(Sink sink, boolean skipBad, Duration retryFor) {
        return new Importer(
                sink,
                new EntryDecoder(KeyType.text(), ValueType.of(ValueFormat.TEXT)),
                window,
                skipBad,
                retryFor,
                new BadLines(complaints::add),
                Position.START);
    }

    private static EntryReader lines(String text) {
        return new NdjsonReader(
                new LineReader(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), 0, 1, Limits.DEFAULT),
                KeyType.text(),
                ValueType.of(ValueFormat.TEXT));
    }

    @Test
    void two_spellings_of_a_number_are_one_key_and_the_user_is_told() throws Exception {
        KeyType longs = KeyType.of(KeyFormat.LONG);
        ValueType text = ValueType.of(ValueFormat.TEXT);
        byte[] file =
                "{\"key\":7,\"value\":\"a\"}\n{\"key\":\"007\",\"value\":\"b\"}\n".getBytes(StandardCharsets.UTF_8);
        BadLines badLines = new BadLines(complaints::add);

        try (Importer importer = new Importer(
                this::storeLater,
                new EntryDecoder(longs, text),
                window,
                false,
                Duration.ofSeconds(5),
                badLines,
                Position.START)) {
            importer.run(
                    new NdjsonReader(new LineReader(new ByteArrayInputStream(file), 0, 1, Limits.DEFAULT), longs, text),
                    () -> {});
        }

        assertThat(stored).containsExactly(Map.entry(7L, "b"));
        assertThat(complaints).singleElement().asString().contains("line 2: the key '007' is stored as 7");
    }

    private static String entries(int count, int keys) {
        return IntStream.range(0, count)
                .mapToObj(i -> "{\"key\":\"" + i % keys + "\",\"value\":\"" + i + "\"}\n")
                .collect(Collectors.joining());
    }

    @Test
    void the_last_entry_of_a_key_wins_however_late_answers_come() throws Exception {
        String file = entries(2_000, 7);
        try (Importer importer = importer(this::storeLater, false, Duration.ofSeconds(5))) {
            assertThat(importer.run(lines(file), () -> {})).isEmpty();

            assertThat(importer.written()).isEqualTo(2_000);
            assertThat(importer.position()).isEqualTo(new Position(file.length(), 2_001));
        }
        for (int key = 0; key < 7; key++) {
            int last = 1_999 - Math.floorMod(1_999 - key, 7);
            assertThat(stored).containsEntry(Integer.toString(key), Integer.toString(last));
        }
    }

    @Test
    void never_more_entries_than_allowed_are_under_way() throws Exception {
        AtomicInteger underWay = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        Sink counting = (key, value) -> {
            most.accumulateAndGet(underWay.incrementAndGet(), Math::max);
            return storeLater(key, value).whenComplete((done, error) -> underWay.decrementAndGet());
        };
        try (Importer importer = importer(counting, false, Duration.ofSeconds(5))) {
            importer.run(lines(entries(1_000, 1_000)), () -> {});
        }
        assertThat(most.get()).isBetween(2, 16);
    }

    @Test
    void what_the_grid_can_not_take_now_is_tried_again() throws Exception {
        Map<Object, Integer> calls = new ConcurrentHashMap<>();
        Sink grumpy = (key, value) -> switch (calls.merge(key, 1, Integer::sum)) {
            case 1 -> CompletableFuture.failedFuture(new HazelcastException("[REFUSED OVERLOADED] …"));
            case 2 -> throw new HazelcastException("[UNKNOWN WRITE_TIMEOUT] …");
            default -> storeLater(key, value);
        };
        try (Importer importer = importer(grumpy, false, Duration.ofSeconds(30))) {
            assertThat(importer.run(lines(entries(20, 20)), () -> {})).isEmpty();
        }
        assertThat(stored).hasSize(20);
        assertThat(complaints).isEmpty();
    }

    @Test
    void an_overloaded_grid_gets_fewer_entries_at_once() throws Exception {
        Set<Object> refused = ConcurrentHashMap.newKeySet();
        Sink overloaded = (key, value) -> refused.add(key)
                ? CompletableFuture.failedFuture(new HazelcastException("[REFUSED OVERLOADED] …"))
                : key.equals("0") ? storeLater(key, value) : new CompletableFuture<>();
        window = new Window(16, 512 << 20, Duration.ofSeconds(1));
        try (Importer importer = importer(overloaded, false, Duration.ofSeconds(30))) {
            importer.run(lines(entries(100, 100)), () -> {});
        }
        assertThat(refused).hasSizeLessThanOrEqualTo(8);
    }

    @Test
    void a_grid_that_never_answers_ends_the_import_as_unknown() throws Exception {
        window = new Window(16, 512 << 20, Duration.ofMillis(100));
        try (Importer importer = importer((key, value) -> new CompletableFuture<>(), false, Duration.ZERO)) {
            assertThat(importer.run(lines(entries(100, 100)), () -> {})).hasValueSatisfying(stop -> {
                assertThat(stop.exitCode()).isEqualTo(ExitCode.UNKNOWN);
                assertThat(stop.message()).startsWith("line 1: the grid has not answered");
            });
        }
    }

    @Test
    void what_stays_impossible_ends_the_import_with_its_line_and_outcome() throws Exception {
        Sink down = (key, value) -> key.equals("3")
                ? CompletableFuture.failedFuture(new HazelcastException("[UNKNOWN WRITE_TIMEOUT] put of key '3'"))
                : storeLater(key, value);
        try (Importer importer = importer(down, true, Duration.ofMillis(300))) {
            Optional<Stop> stop = importer.run(lines(entries(10, 10)), () -> {});

            assertThat(stop).isPresent();
            assertThat(stop.get().exitCode()).isEqualTo(ExitCode.UNKNOWN);
            assertThat(stop.get().message()).startsWith("line 4: given up");
            assertThat(importer.position().line()).isEqualTo(4);
        }
    }

    private static CompletableFuture<Object> violation(String state) {
        return CompletableFuture.failedFuture(new HazelcastException(
                "[REFUSED DATABASE_REFUSED] put: PostgreSQL refused it with SQLState " + state + ": no."));
    }

    @Test
    void a_row_that_overtakes_its_parent_is_written_after_it() throws Exception {
        Sink chain = (key, value) ->
                key.equals("0") || stored.containsKey(Integer.toString(Integer.parseInt((String) key) - 1))
                        ? storeLater(key, value)
                        : violation("23503");
        try (Importer importer = importer(chain, false, Duration.ZERO)) {
            assertThat(importer.run(lines(entries(50, 50)), () -> {})).isEmpty();
        }
        assertThat(stored).hasSize(50);
    }

    @Test
    void the_first_bad_line_is_reported_once_although_a_later_one_fails_sooner() throws Exception {
        CompletableFuture<Object> first = new CompletableFuture<>();
        Sink sink = (key, value) -> key.equals("0") ? first : violation(key.equals("1") ? "23503" : "23514");
        AtomicInteger taken = new AtomicInteger();
        try (Importer importer = importer(sink, false, Duration.ofHours(1))) {
            Optional<Stop> stop = importer.run(lines(entries(3, 3)), () -> {
                if (taken.incrementAndGet() == 3) {
                    first.complete("stored");
                }
            });

            assertThat(stop.orElseThrow().message()).startsWith("line 2: ").contains("move that row up");
        }
        assertThat(complaints).isEmpty();
    }

    @Test
    void a_refused_entry_is_left_out_or_ends_the_import_before_it() throws Exception {
        Sink picky = (key, value) -> key.equals("3")
                ? CompletableFuture.failedFuture(new HazelcastException("[REFUSED VALUE_TOO_LARGE] put of key '3'"))
                : storeLater(key, value);
        try (Importer importer = importer(picky, true, Duration.ofSeconds(5))) {
            assertThat(importer.run(lines(entries(10, 10)), () -> {})).isEmpty();
            assertThat(importer.position().line()).isEqualTo(11);
        }
        assertThat(complaints).containsExactly("line 4: [REFUSED VALUE_TOO_LARGE] put of key '3'");

        try (Importer importer = importer(picky, false, Duration.ofSeconds(5))) {
            assertThat(importer.run(lines(entries(10, 10)), () -> {})).isPresent();
            assertThat(importer.position().line()).isEqualTo(4);
        }
    }
}
