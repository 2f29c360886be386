package io.throughline.spring;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.spring.Bank.NOTHING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.ISOLATION_REPEATABLE_READ;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.MapInterceptor;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.throughline.client.ResilientGrid;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/** Two applications cache the rows of one real database, and neither keeps a result that the other has outdated. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TwoApplicationsContract {

    private final GridOfOne grid;
    private final ConfigurableApplicationContext application;
    private final ConfigurableApplicationContext otherApplication;
    private final Bank bank;
    private final Bank other;
    private final TransactionTemplate transaction;
    private long id;

    TwoApplicationsContract(GridOfOne grid) throws SQLException {
        this.grid = grid;
        application = grid.run(Bank.Application.class, grid.bankArguments());
        otherApplication = grid.run(Bank.Application.class, grid.bankArguments());
        bank = application.getBean(Bank.class);
        other = otherApplication.getBean(Bank.class);
        transaction = new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
    }

    @BeforeEach
    void openAnAccount() {
        id += 1000;
        bank.write(id, 1);
    }

    @AfterAll
    void close() {
        application.close();
        otherApplication.close();
    }

    /** Another thread does not join the caller's transaction. */
    private static void meanwhile(Runnable call) {
        CompletableFuture.runAsync(call, Thread::startVirtualThread).join();
    }

    private @Nullable Long cached(String cache, long key) {
        Bank.Account account = cache(otherApplication, cache).get(key, Bank.Account.class);
        return account == null ? null : account.balance();
    }

    private static Cache cache(ConfigurableApplicationContext of, String name) {
        return Objects.requireNonNull(of.getBean(CacheManager.class).getCache(name));
    }

    private List<LongConsumer> changesByTheOther() {
        return List.of(
                key -> other.change(key, 2, NOTHING),
                key -> other.changeInTransaction(key, 2, NOTHING),
                key -> other.save(key, 2, NOTHING),
                key -> {
                    other.write(key, 2);
                    cache(otherApplication, Bank.ACCOUNTS).clear();
                },
                key -> {
                    other.write(key, 2);
                    otherApplication
                            .getBean(ResilientGrid.class)
                            .map(Bank.ACCOUNTS)
                            .remove(String.valueOf(key));
                });
    }

    @Test
    void a_result_is_not_stored_if_another_application_has_changed_its_key_while_the_method_ran() {
        for (BiFunction<Long, Runnable, Bank.Account> read :
                List.<BiFunction<Long, Runnable, Bank.Account>>of(bank::find, bank::findOnce)) {
            for (LongConsumer change : changesByTheOther()) {
                long key = ++id;

                assertThat(read.apply(key, () -> change.accept(key)).balance()).isZero();

                assertThat(other.find(key, NOTHING).balance()).isEqualTo(2);
            }
        }
    }

    @Test
    void in_a_transaction_that_counts_from_its_start() {
        TransactionTemplate snapshot = new TransactionTemplate(transaction.getTransactionManager(), transaction);
        snapshot.setIsolationLevel(ISOLATION_REPEATABLE_READ);
        for (LongConsumer change : changesByTheOther()) {
            long key = ++id;

            snapshot.executeWithoutResult(_ -> {
                bank.stored(0);
                meanwhile(() -> change.accept(key));
                bank.find(key, NOTHING);
            });

            assertThat(other.find(key, NOTHING).balance()).isEqualTo(2);
        }
    }

    @Test
    void a_transaction_reads_its_own_result_again_until_somebody_changes_the_key() {
        AtomicInteger runs = new AtomicInteger();
        for (LongConsumer change : changesByTheOther()) {
            long key = ++id;
            transaction.executeWithoutResult(_ -> {
                bank.find(key, NOTHING);
                assertThat(bank.find(key, runs::incrementAndGet).balance()).isZero();
                meanwhile(() -> change.accept(key));

                assertThat(bank.find(key, NOTHING).balance()).isEqualTo(2);
            });
        }
        assertThat(runs).hasValue(0);
    }

    @Test
    void of_two_overlapping_puts_the_older_one_does_not_stay() {
        bank.save(id, 2, () -> other.save(id, 3, NOTHING));

        assertThat(other.find(id, NOTHING).balance()).isEqualTo(3);
    }

    @Test
    void what_is_read_right_after_the_applications_own_change_is_stored() {
        for (int balance = 1; balance <= 100; balance++) {
            bank.change(id, balance, NOTHING);
            bank.find(id, NOTHING);

            assertThat(cached(Bank.ACCOUNTS, id)).isEqualTo(balance);
        }
        bank.changeBranch(id, 7, NOTHING);
        bank.findBranch(id, NOTHING);
        assertThat(cached(Bank.BRANCHES, id)).isEqualTo(7);
    }

    @Test
    void an_eviction_before_a_method_is_repeated_after_it() {
        bank.evictAndChange(id, 2, () -> other.find(id, NOTHING));

        assertThat(cached(Bank.ACCOUNTS, id)).isNull();
    }

    @Test
    void a_new_row_that_a_swallowed_error_rolls_back_is_not_cached() {
        transaction.executeWithoutResult(_ -> {
            bank.write(id + 1, 5);
            assertThat(bank.find(id + 1, NOTHING).balance()).isEqualTo(5);
            bank.swallowAnError();
        });
        bank.open(id + 2, 5, bank::swallowAnError);
        bank.open(id + 3, 5, NOTHING);

        assertThat(List.of(id + 1, id + 2, id + 3))
                .map(key -> cached(Bank.ACCOUNTS, key))
                .containsExactly(null, null, 5L);
    }

    @Test
    void a_method_that_fails_after_its_commit_evicts() {
        List<Runnable> changes = List.of(
                () -> ScopedValue.where(Bank.LOSES_ANSWERS, true).run(() -> bank.changeInTransaction(id, 2, NOTHING)),
                () -> bank.save(id, 3, () -> {
                    throw new IllegalStateException();
                }));
        for (Runnable change : changes) {
            bank.find(id, NOTHING);

            assertThatThrownBy(change::run).isInstanceOfAny(TransactionException.class, IllegalStateException.class);

            assertThat(cached(Bank.ACCOUNTS, id)).isNull();
        }
    }

    @Test
    void a_method_whose_result_is_its_key_clears_the_cache_after_a_commit_in_doubt_but_not_after_a_rollback()
            throws SQLException {
        bank.findBranch(id, NOTHING);

        assertThatThrownBy(() -> bank.saveBranchInTransaction(id, 2, () -> {
                    throw new IllegalStateException();
                }))
                .isInstanceOf(IllegalStateException.class);
        grid.awaitNoIntents();
        assertThat(cached(Bank.BRANCHES, id)).isEqualTo(1);

        assertThatThrownBy(() -> ScopedValue.where(Bank.LOSES_ANSWERS, true)
                        .run(() -> bank.saveBranchInTransaction(id, 2, NOTHING)))
                .isInstanceOf(TransactionException.class);
        assertThat(cached(Bank.BRANCHES, id)).isNull();
    }

    @Test
    void an_eviction_that_fails_is_repeated_until_it_succeeds() throws SQLException {
        bank.find(id, NOTHING);
        grid.execute("ALTER TABLE codes.entries ADD CONSTRAINT keeps CHECK (value IS NOT NULL) NOT VALID");
        try {
            assertThatThrownBy(() -> bank.change(id, 2, NOTHING)).hasMessageContaining("DATABASE_REFUSED");
            assertThat(cached(Bank.ACCOUNTS, id)).isEqualTo(1);
        } finally {
            grid.execute("ALTER TABLE codes.entries DROP CONSTRAINT keeps");
        }

        await().until(() -> cached(Bank.ACCOUNTS, id) == null);
    }

    @Test
    void a_method_does_not_run_if_its_eviction_could_be_lost() throws SQLException {
        grid.execute("ALTER TABLE throughline.eviction_intent ADD CONSTRAINT none CHECK (false) NOT VALID");
        try {
            assertThatThrownBy(() -> bank.change(id, 2, NOTHING))
                    .hasMessageContaining("no shard could record a change of the cache 'codes-bank'");
        } finally {
            grid.execute("ALTER TABLE throughline.eviction_intent DROP CONSTRAINT none");
        }

        assertThat(bank.stored(id).balance()).isOne();
    }

    @Test
    void a_method_whose_result_is_its_key_clears_the_cache_if_it_fails_and_its_change_is_committed() {
        Runnable failure = () -> {
            throw new IllegalStateException();
        };
        List<Runnable> changes = List.of(
                () -> assertThatThrownBy(() -> bank.saveBranch(id, 2, () -> {
                    transaction.executeWithoutResult(_ -> bank.write(id, 3));
                    failure.run();
                })),
                () -> transaction.executeWithoutResult(_ -> assertThatThrownBy(() -> bank.saveBranch(id, 4, failure))));
        for (Runnable change : changes) {
            bank.findBranch(id, NOTHING);

            change.run();

            assertThat(cached(Bank.BRANCHES, id)).isNull();
        }
    }

    @Test
    void a_method_that_returns_evicts_only_what_its_conditions_say() throws SQLException {
        bank.warmUp(id);
        Runnable calls = () -> {
            bank.importNothing();
            bank.failToRefresh(id);
        };

        calls.run();
        transaction.executeWithoutResult(_ -> calls.run());
        grid.awaitNoIntents();

        assertThat(cached(Bank.ACCOUNTS, id)).isOne();
    }

    @Test
    void a_result_that_is_made_from_another_between_their_evictions_does_not_stay() {
        Supplier<Bank.Account> nested = () -> other.findThrough(id, () -> other.find(id, NOTHING));

        bank.changeBoth(id, 2, () -> {
            assertThat(nested.get().balance()).isOne();
            return id;
        });

        assertThat(nested.get().balance()).isEqualTo(2);
    }

    @Test
    void a_transaction_goes_on_while_its_first_eviction_waits() {
        bank.find(id, NOTHING);

        transaction.executeWithoutResult(
                _ -> grid.whileLocked("SELECT FROM codes.entries WHERE key = '" + id + "' FOR UPDATE", () -> {
                    double failed = failedRemoves();
                    bank.change(id, 2, NOTHING);
                    assertThat(failedRemoves()).isEqualTo(failed);
                }));

        assertThat(cached(Bank.ACCOUNTS, id)).isNull();
    }

    private double failedRemoves() {
        return application.getBean(MeterRegistry.class).find("throughline.client.operation").timers().stream()
                .filter(timer -> !"done".equals(timer.getId().getTag("outcome")))
                .mapToLong(Timer::count)
                .sum();
    }

    @Test
    void the_results_of_a_transaction_share_commits() {
        DistributionSummary batches = application
                .getBean(MeterRegistry.class)
                .get("throughline.client.direct.batch.rows")
                .summary();
        long before = batches.count();

        transaction.executeWithoutResult(_ -> LongStream.range(id, id + 600).forEach(key -> bank.find(key, NOTHING)));

        assertThat(batches.count() - before).isLessThan(300);
        assertThat(List.of(id, id + 599)).map(key -> cached(Bank.ACCOUNTS, key)).containsExactly(1L, 0L);
    }

    /** The second kind of key is too long for the index, so its row is made in a statement of its own. */
    @ParameterizedTest
    @CsvSource({"trips-shared, 10", "plain, 10", "plain, 5000"})
    void every_kind_of_map_takes_a_result_only_if_its_key_is_unchanged(String name, int keyLength) {
        String key = "k".repeat(keyLength);
        Cache cache = cache(application, name);

        cache.get(key, () -> {
            cache(otherApplication, name).evict(key);
            return "old";
        });
        assertThat(cache.get(key)).isNull();

        cache.get(key + "new", () -> "new");
        assertThat(cache.get(key + "new", String.class)).isEqualTo("new");
    }

    @ParameterizedTest
    @CsvSource({"trips-dead, trips", "plain, plain", "numbered, numbered"})
    void an_overdue_intent_for_all_keys_empties_every_kind_of_map(String name, String schema) throws SQLException {
        Cache cache = cache(application, name);
        List<Object> keys = LongStream.range(0, 520)
                .<Object>mapToObj(key -> name.equals("plain") && key % 100 == 0 ? "k".repeat(3000) + key : key)
                .toList();
        transaction.executeWithoutResult(_ -> keys.forEach(key -> cache.get(key, () -> "old")));
        assertThat(cache.get(keys.getFirst())).isNotNull();

        grid.execute("INSERT INTO throughline.eviction_intent VALUES (gen_random_uuid(), '%s', '%s', NULL, now())"
                .formatted(schema, name));
        grid.awaitNoIntents();

        assertThat(keys).map(cache::get).containsOnlyNulls();
    }

    @Test
    void a_map_with_an_interceptor_caches_no_result_and_fails_no_method() {
        grid.member()
                .getBean(HazelcastInstance.class)
                .getMap("trips-intercepted")
                .addInterceptor(new Unchanged());
        Cache cache = cache(application, "trips-intercepted");

        assertThat(List.of(cache.get("key", () -> 1), cache.get("key", () -> 2)))
                .containsExactly(1, 2);
    }

    record Unchanged() implements MapInterceptor {
        @Override
        public @Nullable Object interceptGet(Object value) {
            return null;
        }

        @Override
        public void afterGet(Object value) {}

        @Override
        public @Nullable Object interceptPut(Object oldValue, Object newValue) {
            return null;
        }

        @Override
        public void afterPut(Object value) {}

        @Override
        public @Nullable Object interceptRemove(Object removedValue) {
            return null;
        }

        @Override
        public void afterRemove(Object oldValue) {}
    }
}
