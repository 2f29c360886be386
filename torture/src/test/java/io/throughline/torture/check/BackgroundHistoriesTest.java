package io.throughline.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.history.Observations;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Spans;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are in ms. A trouble such as {@code owner 30} is the one moment at which the key's owner or shard was not well. */
final class BackgroundHistoriesTest {

    private static final long MILLI = 1_000_000;
    private static final int PARTITION = 7;

    /** The events are heard at 6 s, and the listener stops at 20 s. An exclamation mark stands for an expiry. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p1 put a 0..1; p1 swap a b 2..3      | a b     | none        | good
            p1 put a 0..3; p2 put b 2..3         | b a     | none        | good
            p1 put a 0..1; p1 put b 2..3         | b a     | none        | after the later
            p1 put a 0..1; p1 put b 2..3         | b a     | owner 2     | good
            p1 put a 0..1; p1 put b 2..3         | b       | none        | never heard
            p1 put a 0..1; p1 put b 2..3         | b       | shard 1     | never heard
            p1 put a 0..1; p1 put b 2..3         | b       | owner 9000  | never heard
            p1 put a 0..1; p1 put b 2..3         | b       | owner 30    | good
            p1 put a 0..1; p1 put b 19000..19001 | a       | none        | good
            p1 put a 0..1; p1 put b 2..3 unknown | a       | none        | good
            p1 put a 0..1; r2 put b 2..3         | a       | none        | never heard
            p1 put a 0..1; r2 put b 2..3 direct  | a       | none        | never heard
            p1 put a 0..1; r2 put b 2..3 direct  | a       | shard 4     | good
            r2 put a 0..1 direct; p1 put b 2..3  | b a b   | none        | good
            p1 put a 0..1; r2 put b 2..3 direct  | a b     | none        | good
            p1 put a 0..1                        | a a     | none        | twice
            p1 put a 0..1                        | a a     | owner 1     | good
            p1 put a 0..1 refused                | a       | owner 1     | no write has stored
            p1 replace x a no 0..1               | a       | none        | no write has stored
            r2 load a 0..1 direct                | a       | none        | good
            p1 idle a 0..1                       | a a!    | none        | good
            p1 idle a 0..1                       | a a! a! | owner 1     | expiry
            p1 idle a 3000..3001                 | a a!    | none        | expiry
            p1 put a 0..1                        | a a!    | none        | expiry
            """)
    void a_listener_hears_the_writes(String text, String heard, String trouble, String expected) {
        WrittenHistory history = WrittenHistory.of(text);
        List<Observations.Event> events = Stream.of(heard.split(" "))
                .map(word -> new Observations.Event(
                        WrittenHistory.KEY, word.replace("!", ""), word.endsWith("!"), 6_000 * MILLI))
                .toList();

        assertThat(verdict(new HeardEvents(history.operations(), history.circumstances(), disturbances(trouble))
                        .violation(events, 20_000 * MILLI)))
                .contains(expected);
    }

    /** A dash stands for a removal, and for a key without an entry. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            r2 put a 0..1 direct; p1 put b 2..3  | b a b | b | none        | good
            r2 put a 0..1 direct; p1 put b 2..3  | b a   | b | none        | but the row holds "b"
            r2 put a 0..1 direct; p1 put b 2..3  | b a   | b | owner 7000  | good
            r2 put a 0..1 direct; p1 put b 2..3  | b a   | b | owner 19000 | but the row holds "b"
            p1 put a 0..1; r2 remove 2..3        | a -   | - | none        | good
            p1 put a 0..1; r2 remove 2..3        | a     | - | none        | but the row holds nothing
            p1 put a 0..1; p1 put b 2..3 unknown | a     | b | none        | but the row holds "b"
            p1 put a 0..1; p1 put b 19000..19001 | a     | b | none        | good
            """)
    void the_last_event_matches_the_row(String text, String heard, String row, String trouble, String expected) {
        WrittenHistory history = WrittenHistory.of(text);
        List<Observations.Event> events = Stream.of(heard.split(" "))
                .map(word -> new Observations.Event(
                        WrittenHistory.KEY, word.replace("-", Observations.Event.REMOVED), false, 6_000 * MILLI))
                .toList();

        assertThat(verdict(new HeardEvents(history.operations(), history.circumstances(), disturbances(trouble))
                        .lastEventViolation(events, row.equals("-") ? null : row, 20_000 * MILLI)))
                .contains(expected);
    }

    /** The cache is filled at 5 ms, and is read at 20 s. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p1 put a 10..11; r2 load b 12..13 direct       | b   | none        | good
            p1 put a 10..11; r2 load b 12..13 direct       | b - | none        | good
            p1 put a 10..11; r2 load b 12..13 direct       | a a | none        | still held "a"
            p1 put a 10..11; r2 load b 12..13 direct       | - - | none        | still held nothing
            p1 put a 10..11; r2 remove 12..13              | a   | none        | still held "a"
            p1 put a 10..11; r2 put b 12..13 refused       | b   | none        | still held "b"
            p1 put a 10..11; r2 load b 12..13 unknown      | a   | none        | good
            p1 put a 10..11; r2 load b 19000..19001 direct | a   | none        | good
            r2 load b 12..13 direct                        | -   | owner 20    | good
            r2 load b 12..13 direct                        | -   | owner 21000 | still held
            r2 load b 12..13 direct                        | -   | shard 20    | good
            r2 load b 12..13 direct                        | -   | shard 6     | still held
            r2 load b 12..13 direct                        | -   | reported    | good
            p1 put a 3..4                                  | -   | none        | still held
            """)
    void a_query_cache_catches_up(String text, String held, String trouble, String expected) {
        WrittenHistory history = WrittenHistory.of(text);
        List<Observations.Look> looks = Stream.of(held.split(" "))
                .map(value -> new Observations.Look(
                        20_000 * MILLI,
                        20_001 * MILLI,
                        value.equals("-") ? Map.of() : Map.of(WrittenHistory.KEY, value)))
                .toList();
        Observations.Cache cache = new Observations.Cache(
                0, 5 * MILLI, looks, Set.of(trouble.equals("reported") ? PARTITION : PARTITION + 1));

        assertThat(verdict(new CachedQueries(
                                history.operations(),
                                history.circumstances().evicted(Operation::completed),
                                disturbances(trouble))
                        .violation(cache)))
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p1 get a 3000..3001; p1 get a 6000..6001; p1 get - 10100..10101 | none       | good
            p1 get a 3000..3001; p1 get - 6000..6001                        | none       | found no entry
            p1 get a 3000..3001; p1 get - 6000..6001                        | owner 3010 | good
            p1 get a 3000..3001; p1 get - 6000..6001                        | shard 3010 | good
            p1 get a 3000..3001; p1 get - 6000..6001                        | owner 7000 | found no entry
            p1 get a 4400..4401                                             | none       | good
            p1 get a 4600..4601                                             | none       | still found
            p1 get - 3000..3001 unknown; p1 get a 6000..6001                | none       | good
            p1 get a 3000..3001; p1 get a 12000..12001                      | none       | still found
            """)
    void only_reads_keep_an_idle_entry(String reads, String trouble, String expected) {
        assertThat(verdict(IdleEntries.violation(
                        WrittenHistory.of("p1 idle a 0..1;" + reads).operations(), disturbances(trouble))))
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"3000..3001, VIOLATED", "4000..4001, GOOD"})
    void no_fault_shortens_the_idle_time_of_the_write(String read, Verdict expected) {
        assertThat(WrittenHistory.of("p1 idle a 0..1; p1 get - " + read + " moved lost")
                        .checked()
                        .verdict())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"lasting-1, 4000, false, GOOD", "lasting-1, 4000, true, VIOLATED", "lasting-1, 20000, false, VIOLATED"})
    void a_copy_keeps_an_old_value_only_if_the_eviction_fails_and_only_for_one_ttl(
            String key, int read, boolean evicted, Verdict expected) {
        WrittenHistory history =
                WrittenHistory.of("p1 put a 0..1; r2 load b 2..3 direct; p1 get a " + read + ".." + read);
        Circumstances circumstances =
                history.circumstances().evicted(write -> evicted ? write.completed() : Circumstances.NEVER);

        assertThat(new HistoryChecker(circumstances)
                        .check(history.on(key, 1), Map.of())
                        .verdict())
                .isEqualTo(expected);
    }

    private static String verdict(Optional<Finding> finding) {
        return finding.map(Finding::sentence).orElse("good");
    }

    private static Disturbances disturbances(String trouble) {
        return new Disturbances(PARTITION, spans("owner ", trouble), spans("shard ", trouble));
    }

    private static List<Spans> spans(String whose, String trouble) {
        Spans spans = new Spans();
        if (trouble.startsWith(whose)) {
            long moment = Long.parseLong(trouble.substring(whose.length())) * MILLI;
            spans.add(moment, moment);
        }
        return List.of(spans);
    }
}
