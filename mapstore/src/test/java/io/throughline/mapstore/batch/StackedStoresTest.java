package io.throughline.mapstore.batch;

import static io.throughline.localpostgres.patience.Patience.BEYOND_PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StackedStoresTest {

    private static final Table KV = Tables.of(GridMapConfig.withDefaults("kv", ValueFormat.TEXT, "kv", 1 << 20));
    private static final int BATCH_LIMIT = 100;
    private static final Duration LONG = BEYOND_PATIENCE;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Integer> heights = new CopyOnWriteArrayList<>();
    private volatile int weight = 1;
    private volatile boolean noThreads;
    private final Set<String> onTheirWay = ConcurrentHashMap.newKeySet();
    private final AtomicInteger cutOffs = new AtomicInteger();
    private final List<List<String>> batches = new CopyOnWriteArrayList<>();
    private final Semaphore mayEnd = new Semaphore(0);
    private final CountDownLatch firstBegan = new CountDownLatch(1);
    private final Map<String, Thread> threadsOfStores = new ConcurrentHashMap<>();
    private final Map<String, ThroughlineException> failures = new ConcurrentHashMap<>();
    private final Set<String> ended = ConcurrentHashMap.newKeySet();
    private final Lane<PendingWrite> lane = new Lane<>(
            "lane under test",
            new LaneLimits(1_000, BATCH_LIMIT, 0, Duration.ofSeconds(5)),
            new Commits(),
            this::execute,
            heights::add);

    /** Each takes a permit, and what belongs to a partition on its way has to wait. */
    private final class Commits implements LaneWork<PendingWrite> {

        @Override
        public List<PendingWrite> apply(List<PendingWrite> batch) {
            batches.add(batch.stream().map(write -> write.key().text()).toList());
            firstBegan.countDown();
            mayEnd.acquireUninterruptibly();
            List<PendingWrite> unsent = batch.stream()
                    .filter(write -> onTheirWay.contains(write.key().text()))
                    .toList();
            batch.stream().filter(write -> !unsent.contains(write)).forEach(Pending::succeed);
            return unsent.stream().filter(Pending::wanted).toList();
        }

        @Override
        public void cutOff() {
            cutOffs.incrementAndGet();
        }
    }

    private void execute(Runnable task) {
        if (noThreads) {
            throw new RejectedExecutionException("as if the pool were full");
        }
        new Thread(task).start(); // none comes again, so that threads tell stacks apart
    }

    @BeforeEach
    void keepTheLaneAtWork() throws InterruptedException {
        threads.execute(() -> store("first", LONG));
        firstBegan.await();
    }

    @AfterEach
    void close() {
        onTheirWay.clear();
        mayEnd.release(1_000_000);
        lane.close();
        threads.shutdownNow();
    }

    /** As GridMapStore does it. */
    private void store(String key, Duration timeout) {
        threadsOfStores.put(key, Thread.currentThread());
        RowAddress row = RowAddress.of(Verb.PUT, KV, key, 7, "shard-1");
        PendingWrite write = new PendingWrite(new RowWrite(row, new ColumnValue("v", weight), null), timeout);
        assertThat(lane.offer(write)).isTrue();
        try {
            lane.await(write);
        } catch (ThroughlineException e) {
            failures.put(key, e);
        }
        ended.add(key);
    }

    private static List<String> keys(int count) {
        return IntStream.range(0, count).mapToObj(i -> "k" + i).toList();
    }

    private void beginLater(List<String> keys, Duration timeout) {
        keys.forEach(key -> assertThat(lane.begin(() -> store(key, timeout), false, () -> false))
                .isTrue());
    }

    @Test
    void stores_that_come_during_a_batch_wait_for_the_next_one_on_the_lanes_own_thread() {
        List<String> keys = keys(20);
        beginLater(keys, LONG);
        assertThat(threadsOfStores).as("begun before the lane gathers").containsOnlyKeys("first");
        assertThat(lane.waiting()).isEqualTo(20);
        mayEnd.release();
        await().untilAsserted(() -> assertThat(batches).hasSize(2));
        assertThat(batches.get(1)).isEqualTo(keys);
        assertThat(ended).as("acknowledged before their commit").doesNotContainAnyElementsOf(keys);
        mayEnd.release();
        await().untilAsserted(() -> assertThat(ended).containsAll(keys));
        assertThat(keys).allSatisfy(this::isBegunByTheLane);
        assertThat(heights).containsExactly(20);
        assertThat(lane.waiting()).isZero();
    }

    private void isBegunByTheLane(String key) {
        assertThat(threadsOfStores.get(key)).as(key).extracting(Thread::getName).isEqualTo("lane under test");
    }

    @Test
    void a_lone_store_is_begun_by_the_lane_and_waits_for_no_other_thread() {
        mayEnd.release();
        await().untilAsserted(() -> assertThat(ended).contains("first"));
        beginLater(List.of("lone"), LONG);
        await().untilAsserted(() -> assertThat(batches).hasSize(2));
        assertThat(ended).doesNotContain("lone");
        mayEnd.release();
        await().untilAsserted(() -> assertThat(ended).contains("lone"));
        isBegunByTheLane("lone");
    }

    @Test
    void a_stack_is_no_higher_than_a_batch_is_large() {
        List<String> keys = keys(150);
        beginLater(keys, LONG);
        mayEnd.release(1_000);
        await().untilAsserted(() -> assertThat(ended).containsAll(keys));
        assertThat(heights).containsExactly(100, 50);
        assertThat(batches).extracting(List::size).containsExactly(1, 100, 50);
    }

    private void beginWithRows(String name, int rows) {
        Runnable store = () -> {
            threadsOfStores.put(name, Thread.currentThread());
            List<PendingWrite> writes = keys(rows).stream()
                    .map(key -> RowAddress.of(Verb.PUT, KV, name + key, 7, "shard-1"))
                    .map(row -> new PendingWrite(new RowWrite(row, new ColumnValue("v", 1), null), LONG))
                    .toList();
            writes.forEach(lane::offer);
            assertThat(writes).allMatch(Pending::isOnItsLane);
            writes.forEach(lane::await);
            ended.add(name);
        };
        assertThat(lane.begin(store, true, () -> false)).isTrue();
    }

    @Test
    void a_stack_counts_the_rows_of_its_stores() {
        keys(5).forEach(name -> beginWithRows(name, 30));
        mayEnd.release(1_000);

        await().until(() -> ended.containsAll(keys(5)));
        assertThat(batches).extracting(List::size).containsExactly(1, 90, 60);
    }

    @Test
    void rows_that_miss_a_full_batch_send_no_waiting_store_to_the_pool() {
        beginLater(keys(90), LONG);
        beginWithRows("large", 30);
        beginWithRows("next", 2);
        mayEnd.release(1_000);

        await().until(() -> ended.containsAll(List.of("large", "next")));
        assertThat(batches).extracting(List::size).containsExactly(1, 100, 20, 2);
        isBegunByTheLane("next");
    }

    /** A store that its lane doesn't begin has no timeout that runs. */
    @Test
    void stores_that_a_hanging_lane_does_not_begin_get_threads_and_so_a_timeout() {
        List<String> keys = keys(20);
        beginLater(keys, Duration.ofMillis(50));
        lane.checkProgress();
        assertThat(threadsOfStores).as("the lane may be about to begin them").containsOnlyKeys("first");
        lane.checkProgress();
        await().untilAsserted(() -> assertThat(ended).containsAll(keys));
        assertThat(failures)
                .containsOnlyKeys(keys)
                .allSatisfy((key, failure) -> assertThat(failure).isInstanceOf(RefusedException.class));
        assertThat(keys.stream().map(threadsOfStores::get).distinct()).hasSizeGreaterThan(1);
    }

    @Test
    void a_store_that_writes_nothing_keeps_no_other_from_beginning() {
        beginLater(keys(2), LONG);
        assertThat(lane.begin(() -> ended.add("nothing to write"), false, () -> false))
                .isTrue();
        assertThat(lane.begin(() -> store("last", LONG), false, () -> false)).isTrue();
        mayEnd.release(1_000);
        await().untilAsserted(() -> assertThat(ended).contains("k0", "k1", "nothing to write", "last"));
        assertThat(batches.get(1)).containsExactly("k0", "k1", "last");
    }

    /** The others would have to wait until its partition has moved. */
    @Test
    void a_store_whose_partition_is_on_its_way_by_then_begins_alone() {
        AtomicBoolean onItsWay = new AtomicBoolean();
        assertThat(lane.begin(() -> store("moving", LONG), false, onItsWay::get))
                .isTrue();
        beginLater(keys(2), LONG);
        onItsWay.set(true);
        mayEnd.release(1_000);
        await().untilAsserted(() -> assertThat(ended).contains("k0", "k1", "moving"));
        assertThat(keys(2)).allSatisfy(this::isBegunByTheLane);
        assertThat(threadsOfStores.get("moving")).isNotSameAs(threadsOfStores.get("k0"));
    }

    /** Else it would wait for more batches than its own. */
    @Test
    void a_stack_weighs_no_more_than_a_batch() {
        beginLater(keys(20), LONG);
        weight = (int) (LaneQueue.BATCH_BYTES / 8);
        mayEnd.release(1_000);
        await().untilAsserted(() -> assertThat(ended).containsAll(keys(20)));
        assertThat(batches).extracting(List::size).startsWith(1, 8);
        assertThat(heights)
                .startsWith(8)
                .allSatisfy(height -> assertThat(height).isLessThanOrEqualTo(8));
    }

    @Test
    void a_store_that_throws_ends_nobodys_wait() {
        beginLater(keys(2), LONG);
        assertThat(lane.begin(
                        () -> {
                            throw new StackOverflowError("as if");
                        },
                        false,
                        () -> false))
                .isTrue();
        assertThat(lane.begin(() -> store("last", LONG), false, () -> false)).isTrue();
        mayEnd.release(1_000);
        await().untilAsserted(() -> assertThat(ended).contains("k0", "k1", "last"));
        assertThat(failures).isEmpty();
    }

    /** Hazelcast's runner of a store ends without an answer where its thread is interrupted, and so would all those around. */
    @Test
    void an_interrupt_that_a_store_leaves_behind_reaches_no_other() {
        Map<String, Boolean> interrupted = new ConcurrentHashMap<>();
        assertThat(lane.begin(
                        () -> {
                            store("around", LONG);
                            interrupted.put("around", Thread.currentThread().isInterrupted());
                        },
                        false,
                        () -> false))
                .isTrue();
        assertThat(lane.begin(
                        () -> {
                            Thread.currentThread().interrupt();
                            store("interrupting", LONG);
                        },
                        false,
                        () -> false))
                .isTrue();
        assertThat(lane.begin(() -> Thread.currentThread().interrupt(), false, () -> false))
                .isTrue();
        mayEnd.release(1_000);
        await().untilAsserted(() -> assertThat(interrupted).containsEntry("around", false));
        assertThat(failures).isEmpty();
    }

    /** Where it were dropped, all that follows in its partition would wait for ever. */
    @Test
    void a_store_for_which_there_is_no_thread_stays() {
        noThreads = true;
        beginLater(keys(3), LONG);
        lane.checkProgress();
        lane.checkProgress();
        assertThat(lane.waiting()).isEqualTo(3);
        mayEnd.release(1_000);
        await().untilAsserted(() -> assertThat(ended).contains("k0", "k1", "k2"));
    }

    /** Its thread is the lane's: whoever came later would wait with it, and so gets a thread. */
    @Test
    void a_store_that_has_to_wait_after_all_keeps_nobody_waiting() {
        onTheirWay.add("k1");
        beginLater(keys(2), LONG);
        mayEnd.release(1_000_000);
        await().until(() -> !lane.begin(() -> {}, false, () -> false));
        threads.execute(() -> store("another", LONG));
        await().untilAsserted(() -> assertThat(ended).contains("another"));
        assertThat(ended).doesNotContain("k1");
        onTheirWay.clear();
        await().untilAsserted(() -> assertThat(ended).contains("k0", "k1"));
        assertThat(failures).isEmpty();
        await().untilAsserted(() -> assertThat(lane.begin(() -> ended.add("as before"), false, () -> false))
                .isTrue());
    }

    @Test
    void a_store_that_the_lane_has_begun_gives_up_in_its_own_time() {
        onTheirWay.add("k0");
        beginLater(List.of("k0"), Duration.ofMillis(300));
        beginLater(List.of("k1"), LONG);
        mayEnd.release(1_000_000);
        await().untilAsserted(() -> assertThat(ended).contains("k0", "k1"));
        assertThat(failures).containsOnlyKeys("k0");
    }

    /** A socket would keep the lane's thread, and what it has begun, for longer than that. */
    @Test
    void what_hangs_is_cut_off_when_a_store_that_the_lane_has_begun_has_no_time_left() {
        mayEnd.release();
        await().untilAsserted(() -> assertThat(ended).contains("first"));
        assertThat(lane.begin(() -> store("patient", LONG), false, () -> false)).isTrue();
        await().untilAsserted(() -> assertThat(batches).hasSize(2));
        lane.checkProgress();
        assertThat(cutOffs).as("none is overdue").hasValue(0);
        // Alone, the overdue store would give up before any batch. The next store keeps it waiting.
        beginLater(List.of("overdue"), Duration.ZERO);
        beginLater(List.of("next"), LONG);
        mayEnd.release();
        await().untilAsserted(() -> assertThat(batches).contains(List.of("overdue", "next")));
        lane.checkProgress();
        assertThat(cutOffs).hasValue(1);
        mayEnd.release();
        await().untilAsserted(() -> assertThat(ended).contains("overdue"));
        threads.execute(() -> store("later", LONG));
        await().untilAsserted(() -> assertThat(batches).contains(List.of("later")));
        lane.checkProgress();
        assertThat(cutOffs).as("of what has time").hasValue(1);
    }

    @Test
    void nothing_is_left_behind_when_many_meet_a_lane_that_falls_asleep() {
        mayEnd.release(1_000_000);
        int count = 20_000;
        for (int i = 0; i < count; i++) {
            String key = "n" + i;
            assertThat(lane.begin(() -> store(key, LONG), false, () -> false)).isTrue();
        }
        await().untilAsserted(() -> assertThat(ended).hasSize(count + 1));
        assertThat(failures).isEmpty();
        assertThat(lane.waiting()).isZero();
    }
}
