package io.throughline.cli.movein;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.hazelcast.node.RawEntries;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.PlainObjects;
import io.throughline.mapstore.table.RowDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LikenessTest {

    private static final long SECOND = 1_000;

    @Test
    void a_copy_keeps_what_is_left_of_the_time_to_live_whatever_the_clock_of_the_source_says() {
        Random random = new Random(1);
        Instant now = Instant.parse("2030-01-01T00:00:00Z");
        for (int round = 0; round < 2_000; round++) {
            Duration ahead = Duration.ofSeconds(random.nextInt(-9_000, 9_000));
            long there = now.plus(ahead).toEpochMilli();
            long age = random.nextInt(9_000) * SECOND;
            long left = random.nextInt(10, 9_000) * SECOND;
            long idle = random.nextBoolean() ? 0 : random.nextInt(10, 9_000) * SECOND;
            RawEntries.View view = new RawEntries.View(
                    PlainObjects.serialize("v"),
                    there + (idle == 0 ? left : Math.min(left, idle - SECOND)),
                    there - age,
                    new Lifetime(age + left, idle));

            RowDigest source = new RowDigest("same", SourceMap.end(view, ahead));

            assertThat(source.end().remaining(now)).isEqualTo(new Lifetime(left, idle));
            Instant end = now.plusMillis(left);
            assertThat(Likeness.difference(source, row(end.plusSeconds(random.nextInt(15)), idle)))
                    .isEmpty();
            assertThat(List.of(
                            row(end.minusSeconds(3), idle),
                            row(end.plusSeconds(31), idle),
                            row(null, idle),
                            row(end, idle + SECOND)))
                    .allMatch(row -> Likeness.difference(source, row).isPresent());
        }
    }

    private static RowDigest row(@Nullable Instant end, long idle) {
        return new RowDigest("same", idle == 0 ? EntryEnd.at(end) : new EntryEnd(Instant.EPOCH, idle, end));
    }
}
