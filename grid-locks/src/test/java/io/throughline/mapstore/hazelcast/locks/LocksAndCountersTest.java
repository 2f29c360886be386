package io.throughline.mapstore.hazelcast.locks;

import static io.throughline.localpostgres.patience.Patience.BEYOND_PATIENCE;
import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.config.cp.FencedLockConfig;
import com.hazelcast.core.DistributedObject;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.IAtomicLong;
import com.hazelcast.cp.IAtomicReference;
import com.hazelcast.cp.lock.FencedLock;
import com.hazelcast.cp.lock.exception.LockAcquireLimitReachedException;
import com.hazelcast.map.IMap;
import io.throughline.client.ResilientGrid;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class LocksAndCountersTest {

    record Order(String customer, int items) {}

    private EmbeddedGrid grid;
    private HazelcastInstance member;
    private HazelcastInstance client;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(
                database,
                1,
                yaml -> yaml + "  " + LocksMap.DECLARATION + "\n",
                config -> config.getCPSubsystemConfig()
                        .setSessionTimeToLiveSeconds((int) BEYOND_PATIENCE.toSeconds())
                        .setSessionHeartbeatIntervalSeconds(1)
                        .addLockConfig(new FencedLockConfig("mutex-*", 1)));
        member = grid.member(0);
        client = grid.newClient(config -> config.addNearCacheConfig(new NearCacheConfig("default")));
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    static <T> CompletableFuture<T> inThread(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, Daemons.threadPerTask("caller"));
    }

    @Test
    void random_calls_of_a_counter_agree_with_an_atomic_long() throws Exception {
        IAtomicLong counter = client.getCPSubsystem().getAtomicLong("random");
        AtomicLong model = new AtomicLong();
        Random random = new Random(83);
        List<String> names = List.of(
                "get",
                "set",
                "getAndSet",
                "compareAndSet",
                "addAndGet",
                "getAndAdd",
                "incrementAndGet",
                "getAndIncrement",
                "decrementAndGet",
                "getAndDecrement");
        List<Method> methods = Stream.of(IAtomicLong.class.getMethods())
                .filter(method -> names.contains(method.getName().replace("Async", "")))
                .sorted(Comparator.comparing(Method::getName))
                .toList();
        for (int call = 0; call < 200; call++) {
            Method method = methods.get(random.nextInt(methods.size()));
            Object[] arguments = Stream.generate(() -> random.nextBoolean() ? model.get() : random.nextLong())
                    .limit(method.getParameterCount())
                    .toArray();
            Object result = method.invoke(counter, arguments);
            assertThat(result instanceof Future<?> future ? (Object) resultOf(future) : result)
                    .as(method.getName())
                    .isEqualTo(AtomicLong.class
                            .getMethod(method.getName().replace("Async", ""), method.getParameterTypes())
                            .invoke(model, arguments));
        }
    }

    @Test
    void waiting_calls_share_a_write_and_a_function_that_throws_fails_only_its_own() throws Exception {
        try (Link link = new Link(member, PATIENCE)) {
            IAtomicLong counter = link.objects.getAtomicLong("shared");
            CountDownLatch queued = new CountDownLatch(1);
            AtomicLong writes = new AtomicLong();
            link.faults.put("replace", call -> {
                queued.await();
                writes.incrementAndGet();
                return call.call();
            });
            IntStream.range(0, 50).forEach(call -> counter.incrementAndGetAsync());
            var failed = counter.alterAsync(value -> counter.get()).toCompletableFuture();
            var doubled = counter.alterAndGetAsync(value -> 2 * value).toCompletableFuture();
            queued.countDown();

            assertThat(resultOf(doubled)).isEqualTo(100);
            assertThatThrownBy(() -> resultOf(failed)).hasMessageContaining("cannot call that same object");
            assertThat(writes).hasValueLessThanOrEqualTo(2);
        }
    }

    @Test
    void increments_count_once_when_writes_are_lost_late_repeated_or_unanswered() throws Exception {
        List<CompletableFuture<List<Long>>> callers = IntStream.range(0, 3)
                .mapToObj(seed -> inThread(() -> countWithFaults(new Random(seed))))
                .toList();
        List<Long> numbers = new ArrayList<>();
        for (var caller : callers) {
            numbers.addAll(resultOf(caller));
        }

        assertThat(numbers)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, 120).boxed().toList());
    }

    private List<Long> countWithFaults(Random random) {
        try (Link link = new Link(member, PATIENCE)) {
            Queue<Callable<Object>> late = new ConcurrentLinkedQueue<>();
            link.faults.put("replace", call -> {
                if (!late.isEmpty() && random.nextBoolean()) {
                    late.remove().call();
                }
                int fault = random.nextInt(8);
                if (fault == 0) {
                    late.add(call);
                } else if (fault <= 2) {
                    call.call();
                }
                return fault <= 1 ? Link.lose() : call.call();
            });
            return Stream.generate(link.objects.getAtomicLong("faulty")::incrementAndGet)
                    .limit(40)
                    .toList();
        }
    }

    @Test
    void an_unanswered_write_that_the_entry_has_forgotten_is_unknown_and_not_repeated() {
        try (Link link = new Link(member, PATIENCE)) {
            link.once("replace", call -> {
                call.call();
                IntStream.range(0, ObjectEntry.CALLERS)
                        .forEach(other -> new StoredSubsystem(member)
                                .getAtomicLong("forgotten")
                                .get());
                return Link.lose();
            });
            IAtomicLong counter = link.objects.getAtomicLong("forgotten");

            assertThatThrownBy(counter::incrementAndGet).isInstanceOf(IndeterminateOperationStateException.class);
            assertThat(counter.get()).isEqualTo(1);
        }
    }

    @Test
    void a_write_that_was_only_seen_is_not_acknowledged() {
        try (Link link = new Link(member, PATIENCE)) {
            link.once("replace", write -> {
                write.call();
                link.once("putIfAbsent", read -> {
                    Object seen = read.call();
                    // A failover loses a commit that no standby had.
                    member.getMap(LocksMap.NAME).delete("counter:seen");
                    return seen;
                });
                return Link.lose();
            });
            IAtomicLong counter = link.objects.getAtomicLong("seen");

            assertThat(List.of(counter.incrementAndGet(), counter.incrementAndGet()))
                    .containsExactly(1L, 2L);
        }
    }

    @Test
    void the_row_decides_when_the_members_copy_is_old() {
        IAtomicLong counter = member.getCPSubsystem().getAtomicLong("old copy");
        counter.set(7_000);
        for (String shard : grid.database().hosts().keySet()) {
            grid.database()
                    .execute(
                            shard,
                            "UPDATE __throughline_locks.entries SET value = '1 7001' WHERE value LIKE '1 7000 %'");
        }

        assertThat(counter.incrementAndGet()).isEqualTo(7_002);
    }

    @Test
    void a_client_that_goes_through_all_maps_does_not_meet_that_of_the_locks() {
        member.getCPSubsystem().getAtomicLong("listed").get();
        HazelcastInstance other = grid.newClient();
        try {
            assertThat(other.getDistributedObjects())
                    .extracting(DistributedObject::getName)
                    .doesNotContain(LocksMap.NAME);
        } finally {
            other.shutdown();
        }
    }

    @Test
    void a_caller_that_loses_every_race_still_gets_its_turn() {
        try (Link slow = new Link(member, PATIENCE)) {
            slow.faults.put("replace", call -> {
                if (!member.getMap(LocksMap.NAME).isLocked("counter:raced")) {
                    member.getCPSubsystem().getAtomicLong("raced").incrementAndGet();
                }
                return call.call();
            });

            assertThat(slow.objects.getAtomicLong("raced").incrementAndGet()).isGreaterThan(1);
        }
    }

    @Test
    void a_reference_compares_and_alters_objects_and_null() {
        IAtomicReference<Order> reference = client.getCPSubsystem().getAtomicReference("order");
        Order one = new Order("a", 1);

        assertThat(reference.isNull()).isTrue();
        assertThat(reference.compareAndSet(null, one)).isTrue();
        assertThat(reference.compareAndSet(null, new Order("b", 1))).isFalse();
        assertThat(reference.getAndAlter(order -> new Order("a", order.items() + 1)))
                .isEqualTo(one);
        assertThat(reference.contains(one)).isFalse();
        assertThat(member.getCPSubsystem().getAtomicReference("order").getAndSet(null))
                .isEqualTo(new Order("a", 2));
        assertThat(reference.get()).isNull();
        reference.set(new Order("x".repeat(LocksMap.MAX_REFERENCE_BYTES - 100), 1));
        assertThatThrownBy(() -> reference.set(new Order("x".repeat(LocksMap.MAX_REFERENCE_BYTES), 1)))
                .hasMessageStartingWith("[REFUSED VALUE_TOO_LARGE]");
    }

    @Test
    void holders_on_a_member_and_a_client_take_turns_with_rising_fences() throws Exception {
        List<Long> fences = new CopyOnWriteArrayList<>();
        var threads = Stream.of(member, member, client, client)
                .map(instance -> inThread(() -> {
                    FencedLock lock = instance.getCPSubsystem().getLock("turns");
                    for (int turn = 0; turn < 10; turn++) {
                        fences.add(lock.lockAndGetFence());
                        fences.add(lock.getFence());
                        lock.unlock();
                    }
                    return true;
                }))
                .toArray(CompletableFuture<?>[]::new);
        resultOf(CompletableFuture.allOf(threads));

        assertThat(fences)
                .isEqualTo(LongStream.range(2, 82).mapToObj(index -> index / 2).toList());
    }

    @Test
    void a_lock_belongs_to_one_thread_and_is_reentrant_up_to_the_members_limit() throws Exception {
        FencedLock lock = client.getCPSubsystem().getLock("reentrant");
        long fence = lock.lockAndGetFence();

        assertThat(client.getCPSubsystem().getLock("reentrant@default").tryLockAndGetFence())
                .isEqualTo(fence);
        assertThat(resultOf(inThread(lock::getLockCount))).isEqualTo(2);
        lock.unlock();
        assertThat(resultOf(inThread(() -> lock.tryLockAndGetFence()))).isZero();
        assertThat(resultOf(inThread(lock::isLockedByCurrentThread))).isFalse();
        lock.unlock();
        assertThat(lock.isLocked()).isFalse();
        assertThatThrownBy(lock::unlock).isExactlyInstanceOf(IllegalMonitorStateException.class);

        FencedLock mutex = client.getCPSubsystem().getLock("mutex-1");
        assertThat(List.of(mutex.tryLock(), mutex.tryLock())).containsExactly(true, false);
        assertThatThrownBy(mutex::lock).isInstanceOf(LockAcquireLimitReachedException.class);
    }

    @Test
    void only_lock_interruptibly_gives_way_to_an_interrupt() {
        FencedLock lock = client.getCPSubsystem().getLock("interrupted");
        Thread.currentThread().interrupt();

        assertThat(lock.lockAndGetFence()).isEqualTo(1);
        lock.unlock();
        assertThatThrownBy(lock::lockInterruptibly).isInstanceOf(InterruptedException.class);
    }

    @Test
    void a_long_waiter_marks_the_lock_and_gets_it_when_the_holders_client_shuts_down() throws Exception {
        HazelcastInstance holder = grid.newClient();
        long fence = holder.getCPSubsystem().getLock("left").lockAndGetFence();
        var waiter = inThread(client.getCPSubsystem().getLock("left")::lockAndGetFence);
        IMap<String, String> entries = member.getMap(LocksMap.NAME);
        await().until(() -> LockState.parse(ObjectEntry.parse(String.valueOf(entries.get("lock:left")))
                        .state())
                .wanted());

        holder.shutdown();

        assertThat(resultOf(waiter)).isEqualTo(fence + 1);
    }

    @Test
    void a_holder_prolongs_its_sessions_row_without_further_calls() {
        client.getCPSubsystem().getLock("prolonged").lockAndGetFence();
        String ends =
                "SELECT coalesce(sum(extract(epoch FROM expires_at)), 0)::bigint FROM __throughline_locks.entries";
        long before = grid.database().sum(ends);

        await().until(() -> grid.database().sum(ends) > before);
    }

    @Test
    void destroy_frees_a_lock_only_of_this_thread_or_of_one_that_has_ended() throws Exception {
        FencedLock lock = client.getCPSubsystem().getLock("destroyed");
        FencedLock rival = member.getCPSubsystem().getLock("destroyed");
        long fence = lock.lockAndGetFence();

        rival.destroy();
        Daemons.start("neighbour", lock::destroy).join();
        assertThat(rival.tryLock()).isFalse();
        assertThat(lock.getFence()).isEqualTo(fence);

        lock.destroy();
        Daemons.start("forgetful", lock::lock).join();
        lock.destroy();
        assertThat(rival.tryLockAndGetFence()).isEqualTo(fence + 2);
    }

    @Test
    void threads_that_begin_at_once_share_one_session() throws Exception {
        try (Link link = new Link(member, PATIENCE)) {
            int threads = 50;
            AtomicLong opened = new AtomicLong();
            CountDownLatch haveRead = new CountDownLatch(threads);
            link.faults.put("putIfAbsent", call -> {
                Object read = call.call();
                haveRead.countDown();
                return read;
            });
            link.faults.put("set", call -> {
                opened.incrementAndGet();
                haveRead.await();
                return call.call();
            });

            resultOf(CompletableFuture.allOf(IntStream.range(0, threads)
                    .mapToObj(order -> inThread(link.objects.getLock("order-" + order)::lockAndGetFence))
                    .toArray(CompletableFuture<?>[]::new)));

            assertThat(opened).hasValue(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"putIfAbsent", "set", "replace"})
    void an_interrupt_ends_a_wait_that_the_grid_does_not_answer_and_leaves_the_lock_free(String stalled)
            throws Exception {
        try (Link link = new Link(member, PATIENCE)) {
            Thread waiter = Thread.currentThread();
            CountDownLatch answer = new CountDownLatch(1);
            link.once(stalled, call -> {
                Object result = call.call();
                waiter.interrupt();
                answer.await();
                return result;
            });

            assertThatThrownBy(link.objects.getLock("outage-" + stalled)::lockInterruptibly)
                    .isInstanceOf(InterruptedException.class);

            answer.countDown();
            assertThat(client.getCPSubsystem()
                            .getLock("outage-" + stalled)
                            .tryLock(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        }
    }

    @Test
    void the_time_of_try_lock_ends_a_wait_that_the_grid_does_not_answer() {
        try (Link link = new Link(member, BEYOND_PATIENCE)) {
            link.faults.put("putIfAbsent", call -> Link.lose());
            FencedLock lock = link.objects.getLock("outage");

            assertThat(inThread(() -> lock.tryLock(10, TimeUnit.MILLISECONDS)))
                    .succeedsWithin(PATIENCE)
                    .isEqualTo(false);

            link.faults.remove("putIfAbsent");
            Thread.currentThread().interrupt();
            assertThat(lock.tryLockAndGetFence(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .isEqualTo(1);
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void a_failed_lock_or_unlock_is_released_in_the_background() {
        FencedLock observed = client.getCPSubsystem().getLock("abandoned");
        try (Link link = new Link(member, Duration.ZERO)) {
            FencedLock lock = link.objects.getLock("abandoned");
            link.once("replace", call -> {
                call.call();
                return Link.lose();
            });
            assertThatThrownBy(lock::lock).isInstanceOf(IndeterminateOperationStateException.class);
            IMap<String, String> entries = member.getMap(LocksMap.NAME);
            await().until(() -> String.valueOf(entries.get("lock:abandoned")).startsWith("1 1 "));

            assertThat(lock.lockAndGetFence()).isEqualTo(2);
            link.once("replace", call -> Link.lose());
            assertThatThrownBy(lock::unlock).isInstanceOf(IndeterminateOperationStateException.class);
            await().until(() -> String.valueOf(entries.get("lock:abandoned")).startsWith("1 2 "));
            assertThat(observed.tryLockAndGetFence()).isEqualTo(3);
        }
    }

    @Test
    void what_is_not_supported_is_refused_with_the_way_out() {
        CPSubsystem objects = client.getCPSubsystem();
        member.getMap(LocksMap.NAME).set("counter:later", "2 7");

        assertThatThrownBy(() -> objects.getSemaphore("a")).hasMessageContaining("Use getLock");
        assertThatThrownBy(() -> objects.getLock("a@b@c")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(objects.getLock("x".repeat(3_000))::lock).hasMessageContaining("KEY_INVALID");
        assertThatThrownBy(objects.getAtomicLong("later")::get).hasMessageContaining("upgrade this program");
        assertThatThrownBy(client.getMap(LocksMap.NAME)::clear).hasMessageContaining("WHOLE_MAP_REFUSED");
        try (ResilientGrid resilient = ResilientGrid.open(
                member, Throughline.of(member).orElseThrow().config().file())) {
            assertThatThrownBy(() -> resilient.map(LocksMap.NAME)).hasMessageContaining("Use getCPSubsystem()");
        }
    }
}
