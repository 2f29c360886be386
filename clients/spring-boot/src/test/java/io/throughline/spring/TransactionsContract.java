package io.throughline.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.transaction.SavepointManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A cache keeps no result that a transaction has outdated. Spring's own logic runs the transactions, which have no database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TransactionsContract {

    private static final String CACHE = "codes-accounts";

    static class Accounts {
        @Cacheable(cacheNames = CACHE, key = "#id")
        public int find(String id, int balance) {
            return balance;
        }

        @Cacheable(cacheNames = CACHE, key = "#id", sync = true)
        public int findOnce(String id, int balance) {
            return balance;
        }

        @Cacheable(cacheNames = CACHE, key = "#id")
        public CompletableFuture<Integer> findLater(String id, CompletableFuture<Integer> balance) {
            return balance;
        }

        @CachePut(cacheNames = CACHE, key = "#id")
        public int save(String id, int balance) {
            return balance;
        }

        @Cacheable(cacheNames = CACHE, key = "#id")
        public int findSlowly(String id, Runnable meanwhile) {
            meanwhile.run();
            return 1;
        }

        @CacheEvict(cacheNames = CACHE, key = "#id", beforeInvocation = true)
        @CachePut(cacheNames = CACHE, key = "#id")
        public int saveSlowly(String id, Runnable meanwhile) {
            meanwhile.run();
            return 1;
        }

        @CachePut(cacheNames = CACHE, key = "#id")
        public CompletableFuture<Integer> saveLater(String id, CompletableFuture<Integer> balance) {
            return balance;
        }

        @CacheEvict(cacheNames = CACHE, beforeInvocation = true)
        public void close(String id) {}

        @CacheEvict(cacheNames = CACHE, allEntries = true)
        public void closeAll() {}
    }

    @EnableAutoConfiguration
    @EnableCaching(proxyTargetClass = true)
    @Import({Accounts.class, Manager.class})
    static class Application {}

    /** Each method has a transaction of its own, and gives it up if the balance is negative. */
    @Transactional(propagation = Propagation.NESTED)
    static class Checked {
        @CachePut(cacheNames = CACHE, key = "#id")
        public int save(String id, int balance) {
            return checked(balance);
        }

        @Cacheable(cacheNames = CACHE, key = "#id", sync = true)
        public int findOnce(String id, int balance) {
            return checked(balance);
        }

        @CacheEvict(cacheNames = CACHE, key = "#id", beforeInvocation = true)
        public void close(String id, Runnable meanwhile) {
            meanwhile.run();
        }

        @Cacheable(cacheNames = CACHE, key = "#id")
        public CompletableFuture<Integer> findLater(String id, int balance) {
            return CompletableFuture.completedFuture(checked(balance));
        }

        private static int checked(int balance) {
            if (balance < 0) {
                TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            }
            return balance;
        }
    }

    /** The cache's interceptor is the outer one, as with Boot's own configuration of transactions. */
    @EnableAutoConfiguration
    @EnableCaching(proxyTargetClass = true, order = 0)
    @EnableTransactionManagement(proxyTargetClass = true)
    @Import({Checked.class, Manager.class})
    static class CheckingApplication {}

    private static final class Manager extends AbstractPlatformTransactionManager implements SavepointManager {
        private @Nullable RuntimeException lostCommit;

        Manager() {
            setNestedTransactionAllowed(true);
        }

        @Override
        protected Object doGetTransaction() {
            return this;
        }

        @Override
        protected boolean isExistingTransaction(Object transaction) {
            return TransactionSynchronizationManager.isActualTransactionActive();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {
            RuntimeException failure = lostCommit;
            if (failure != null) {
                lostCommit = null;
                throw failure;
            }
        }

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}

        @Override
        protected Object doSuspend(Object transaction) {
            return this;
        }

        @Override
        protected void doResume(@Nullable Object transaction, Object suspended) {}

        @Override
        public Object createSavepoint() {
            return new Object();
        }

        @Override
        public void rollbackToSavepoint(Object savepoint) {}

        @Override
        public void releaseSavepoint(Object savepoint) {}
    }

    private final Manager manager;
    private final GridOfOne grid;
    private final ConfigurableApplicationContext application;
    private final Accounts accounts;
    private final Cache cache;
    private String id = "";

    TransactionsContract(GridOfOne grid) {
        this.grid = grid;
        application = grid.run(Application.class, "--throughline.cache.maps=" + CACHE);
        accounts = application.getBean(Accounts.class);
        manager = application.getBean(Manager.class);
        cache = Objects.requireNonNull(application.getBean(CacheManager.class).getCache(CACHE));
    }

    @BeforeEach
    void openAnAccount() {
        id = UUID.randomUUID().toString();
        accounts.save(id, 100);
    }

    @AfterAll
    void close() {
        application.close();
    }

    private void in(int propagation, Consumer<TransactionStatus> work) {
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setPropagationBehavior(propagation);
        template.executeWithoutResult(work);
    }

    private void committed(Runnable work) {
        in(PROPAGATION_REQUIRED, status -> work.run());
    }

    private void rolledBack(Runnable work) {
        rolledBack(PROPAGATION_REQUIRED, work);
    }

    private void rolledBack(int propagation, Runnable work) {
        in(propagation, status -> {
            work.run();
            status.setRollbackOnly();
        });
    }

    /** Returns what another thread sees. */
    private @Nullable Integer shared(String key) {
        return CompletableFuture.supplyAsync(() -> cache.get(key, Integer.class))
                .join();
    }

    @Test
    void a_transaction_sees_its_own_changes_and_nobody_else_does() {
        rolledBack(PROPAGATION_REQUIRED, () -> {
            accounts.save(id, 999);
            assertThat(accounts.find(id, 1)).isEqualTo(999);
            accounts.close(id);
            assertThat(List.of(accounts.find(id, 2), accounts.find(id, 3))).containsExactly(2, 3);
            accounts.closeAll();
            assertThat(List.of(accounts.findOnce(id, 4), accounts.findOnce(id, 5)))
                    .containsExactly(4, 5);
            assertThat(cache.putIfAbsent(id + "new", 6)).isNull();
            assertThat(shared(id)).isNull();
        });

        assertThat(shared(id)).isNull();
        assertThat(shared(id + "new")).isNull();
    }

    @Test
    void what_a_transaction_has_changed_is_evicted_at_once_and_again_however_it_ends() {
        List<Runnable> changes = List.of(
                () -> accounts.save(id, 200),
                () -> accounts.close(id),
                accounts::closeAll,
                () -> cache.evict(id),
                () -> cache.evictIfPresent(id),
                cache::invalidate);
        for (Runnable change : changes) {
            for (Consumer<Runnable> transaction : List.<Consumer<Runnable>>of(this::committed, this::rolledBack)) {
                accounts.save(id, 100);
                transaction.accept(() -> {
                    change.run();
                    assertThat(shared(id)).isNull();
                    CompletableFuture.runAsync(() -> accounts.find(id, 100)).join();
                    assertThat(shared(id)).isEqualTo(100);
                    assertThat(accounts.find(id, 200)).isEqualTo(200);
                });

                assertThat(shared(id)).isNull();
            }
        }
    }

    @Test
    void only_a_commit_stores_what_a_transaction_has_read() {
        rolledBack(() -> accounts.find(id + "rolled back", 1));
        committed(() -> {
            accounts.find(id + "read", 2);
            assertThat(shared(id + "read")).isNull();
        });

        assertThat(shared(id + "rolled back")).isNull();
        assertThat(shared(id + "read")).isEqualTo(2);
    }

    @Test
    void a_result_is_not_stored_if_its_key_has_changed_while_the_method_ran() {
        for (Runnable change : List.<Runnable>of(() -> accounts.close(id), accounts::closeAll)) {
            accounts.close(id);
            accounts.findSlowly(id, change);
            assertThat(shared(id)).isNull();
        }

        accounts.findSlowly(id, () -> accounts.save(id, 2));
        assertThat(shared(id)).isEqualTo(2);

        accounts.saveSlowly(id, () -> {});
        assertThat(shared(id)).as("its own eviction outdates nothing").isEqualTo(1);

        accounts.saveSlowly(id, () -> accounts.save(id, 3));
        assertThat(shared(id)).as("nobody knows which save came last").isNull();
    }

    @Test
    void a_result_that_a_transaction_has_only_read_does_not_replace_a_newer_one() {
        committed(() -> {
            accounts.find(id + "read", 1);
            CompletableFuture.runAsync(() -> accounts.save(id + "read", 2)).join();
        });

        assertThat(shared(id + "read")).isEqualTo(2);
    }

    @Test
    void a_result_that_a_transaction_has_only_read_does_not_come_back_after_an_eviction() {
        CompletableFuture<Integer> late = new CompletableFuture<>();
        committed(() -> {
            accounts.find(id + "read", 1);
            CompletableFuture.runAsync(() -> accounts.close(id + "read")).join();
            var unused = accounts.findLater(id + "late", late);
            accounts.close(id + "late");
            CompletableFuture.runAsync(() -> late.complete(1)).join();
        });

        assertThat(shared(id + "read")).isNull();
        assertThat(shared(id + "late")).isNull();
    }

    @Test
    void a_result_that_a_transaction_has_read_after_its_own_eviction_does_not_outlast_a_later_change() {
        committed(() -> {
            accounts.close(id);
            accounts.find(id, 1);
            CompletableFuture.runAsync(() -> accounts.close(id)).join();
        });
        assertThat(shared(id)).isNull();

        for (Runnable eviction : List.<Runnable>of(() -> accounts.close(id), accounts::closeAll)) {
            committed(() -> {
                eviction.run();
                accounts.find(id, 1);
                CompletableFuture.runAsync(() -> accounts.save(id, 2)).join();
            });
            assertThat(shared(id)).isNull();
        }
    }

    @Test
    void a_transaction_does_not_keep_a_result_that_an_inner_transaction_has_changed() {
        committed(() -> {
            accounts.find(id + "put", 1);
            accounts.find(id + "evicted", 1);
            in(PROPAGATION_REQUIRES_NEW, inner -> {
                accounts.save(id + "put", 2);
                accounts.close(id + "evicted");
            });

            assertThat(List.of(accounts.find(id + "put", 2), accounts.find(id + "evicted", 2)))
                    .containsExactly(2, 2);
        });

        assertThat(shared(id + "put")).isNull();
    }

    @Test
    void inner_transactions_and_savepoints_have_outcomes_of_their_own() {
        committed(() -> {
            rolledBack(PROPAGATION_NESTED, () -> accounts.save(id + "first", 1));
            accounts.save(id, 200);
            rolledBack(PROPAGATION_NESTED, () -> accounts.save(id, 300));
            assertThat(accounts.find(id, 200)).isEqualTo(200);
            rolledBack(PROPAGATION_REQUIRES_NEW, () -> {
                assertThat(accounts.find(id, 100)).isEqualTo(100);
                accounts.save(id, 400);
            });
            assertThat(accounts.find(id, 200)).isEqualTo(200);
        });
        rolledBack(PROPAGATION_REQUIRED, () -> {
            in(PROPAGATION_REQUIRES_NEW, inner -> accounts.save(id + "inner", 5));
            in(PROPAGATION_NOT_SUPPORTED, none -> accounts.save(id + "outside", 6));
        });

        assertThat(shared(id + "first")).isNull();
        assertThat(List.of(id, id + "inner", id + "outside")).map(this::shared).containsExactly(null, null, 6);
    }

    @Test
    void a_commit_with_an_unknown_outcome_evicts_what_it_would_have_changed() {
        manager.lostCommit = new TransactionSystemException("The connection was lost.");

        assertThatThrownBy(() -> committed(() -> accounts.save(id, 200)))
                .isInstanceOf(TransactionSystemException.class);

        assertThat(shared(id)).isNull();
    }

    /** JPA's transaction manager throws such an exception even if the database has committed, and Spring then reports a rollback. */
    @Test
    void a_failed_commit_that_spring_takes_for_a_rollback_evicts_too() {
        manager.lostCommit = new DataAccessResourceFailureException("The connection was lost.");

        assertThatThrownBy(() -> committed(() -> accounts.save(id, 200)))
                .isInstanceOf(DataAccessResourceFailureException.class);

        assertThat(shared(id)).isNull();
    }

    @Test
    void callbacks_after_the_commit_see_its_evictions_and_may_make_more() {
        List<@Nullable Integer> seen = new ArrayList<>();
        for (boolean changesFirst : List.of(true, false)) {
            committed(() -> {
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        seen.add(shared(id));
                        accounts.save(id, 300 + seen.size());
                    }
                });
                if (changesFirst) {
                    accounts.save(id, 200);
                }
                CompletableFuture.runAsync(() -> accounts.save(id, 100)).join();
            });
            seen.add(shared(id));
        }

        assertThat(seen).containsExactly(null, null, 100, null);
    }

    @Test
    void a_future_that_ends_after_a_rollback_leaves_no_result() {
        CompletableFuture<Integer> balance = new CompletableFuture<>();
        rolledBack(
                PROPAGATION_REQUIRED,
                () -> assertThat(accounts.saveLater(id, balance)).isNotDone());

        balance.complete(999);

        assertThat(shared(id)).isNull();
    }

    @Test
    void a_change_that_fails_after_the_commit_fails_neither_the_transaction_nor_the_others() {
        committed(() -> {
            accounts.save("k".repeat(600), 1);
            accounts.find(id + "read", 200);
        });

        assertThat(shared(id + "read")).isEqualTo(200);
    }

    @Test
    void a_put_that_is_refused_evicts_the_older_result() {
        assertThatThrownBy(() -> cache.put(id, "x".repeat(2_000_000))).hasMessageContaining("REFUSED");

        assertThat(shared(id)).isNull();
    }

    @Test
    void a_method_that_rolls_its_own_transaction_back_returns_its_result_and_caches_nothing() {
        try (ConfigurableApplicationContext checking =
                grid.run(CheckingApplication.class, "--throughline.cache.maps=" + CACHE)) {
            Checked checked = checking.getBean(Checked.class);

            assertThat(List.of(checked.save(id, -1), checked.findOnce(id + "read", -2)))
                    .containsExactly(-1, -2);
            assertThat(checked.findLater(id + "read", -4).join()).isEqualTo(-4);
            committed(() -> checked.save(id, -3));
            assertThat(shared(id)).isNull();
            assertThat(shared(id + "read")).isNull();

            accounts.save(id, 100);
            checked.save(id, 200);
            checked.findOnce(id + "read", 300);
            assertThat(List.of(id, id + "read")).map(this::shared).containsExactly(null, 300);

            checked.close(
                    id,
                    () -> CompletableFuture.runAsync(() -> accounts.find(id, 200))
                            .join());
            assertThat(shared(id))
                    .as("what was read before the method's commit")
                    .isNull();
        }
    }

    @Test
    void a_result_is_not_stored_if_its_key_has_changed_since_its_transaction_began() {
        try (ConfigurableApplicationContext checking =
                grid.run(CheckingApplication.class, "--throughline.cache.maps=" + CACHE)) {
            Checked checked = checking.getBean(Checked.class);

            new TransactionTemplate(checking.getBean(Manager.class)).executeWithoutResult(_ -> {
                CompletableFuture.runAsync(() -> checked.save(id, 200)).join();
                checked.findOnce(id, 100);
                checked.findOnce(id + "read", 1);
            });

            assertThat(List.of(id, id + "read")).map(this::shared).containsExactly(null, 1);
        }
    }

    @Test
    void a_transaction_whose_start_is_unknown_evicts_but_stores_nothing() {
        new TransactionTemplate(new Manager()).executeWithoutResult(_ -> {
            accounts.find(id + "read", 1);
            accounts.close(id);
            CompletableFuture.runAsync(() -> accounts.find(id, 100)).join();
        });

        assertThat(List.of(id, id + "read")).map(this::shared).containsOnlyNulls();
    }

    @Test
    void a_setting_lets_changes_take_effect_at_once() {
        try (ConfigurableApplicationContext eager = grid.run(
                Application.class,
                "--throughline.cache.maps=" + CACHE,
                "--throughline.cache.transaction-aware=false")) {
            rolledBack(PROPAGATION_REQUIRED, () -> eager.getBean(Accounts.class).save(id, 999));
        }

        assertThat(shared(id)).isEqualTo(999);
    }
}
