package io.throughline.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.transaction.TransactionManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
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
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The caches also follow Narayana's transactions that Spring has not begun, and reactive ones. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OtherTransactionsContract {

    private static final String CACHE = "codes-other";

    static class Accounts {
        @Cacheable(cacheNames = CACHE, key = "#id")
        public int find(String id, int balance) {
            return balance;
        }

        @CacheEvict(CACHE)
        public void close(String id) {}

        @Cacheable(cacheNames = CACHE, key = "#id")
        public Mono<Integer> findLater(String id, int balance) {
            return Mono.just(balance);
        }

        @CachePut(cacheNames = CACHE, key = "#id")
        public Mono<Integer> saveLater(String id, Mono<Integer> balance) {
            return balance;
        }

        @CacheEvict(cacheNames = CACHE, key = "#id")
        public Flux<Integer> closeLater(String id, Flux<Integer> work) {
            return work;
        }

        @CacheEvict(cacheNames = CACHE, key = "#id")
        public CompletableFuture<Integer> closeWhenDone(String id, CompletableFuture<Integer> work) {
            return work;
        }
    }

    static final class ReactiveManager extends AbstractReactiveTransactionManager {
        private static final long serialVersionUID = 1;

        @Override
        protected Object doGetTransaction(TransactionSynchronizationManager context) {
            return this;
        }

        @Override
        protected Mono<Void> doBegin(
                TransactionSynchronizationManager context, Object transaction, TransactionDefinition definition) {
            return Mono.empty();
        }

        @Override
        protected Mono<Void> doCommit(TransactionSynchronizationManager context, GenericReactiveTransaction status) {
            return Mono.empty();
        }

        @Override
        protected Mono<Void> doRollback(TransactionSynchronizationManager context, GenericReactiveTransaction status) {
            return Mono.empty();
        }
    }

    @EnableAutoConfiguration
    @EnableCaching(proxyTargetClass = true)
    @Import({Accounts.class, ReactiveManager.class})
    static class Application {
        @Bean
        JtaTransactionManager jta() {
            List.of("", ".communicationStore", ".stateStore")
                    .forEach(store -> System.setProperty(
                            "ObjectStoreEnvironmentBean" + store + ".objectStoreDir", "target/narayana"));
            System.setProperty("CoordinatorEnvironmentBean.transactionStatusManagerEnable", "false");
            return new JtaTransactionManager(com.arjuna.ats.jta.TransactionManager.transactionManager());
        }
    }

    private final GridOfOne grid;
    private final ConfigurableApplicationContext application;
    private final Accounts accounts;
    private final Cache cache;
    private final TransactionalOperator reactive;

    OtherTransactionsContract(GridOfOne grid) {
        this.grid = grid;
        application = grid.run(Application.class, "--throughline.cache.maps=" + CACHE);
        accounts = application.getBean(Accounts.class);
        cache = Objects.requireNonNull(application.getBean(CacheManager.class).getCache(CACHE));
        reactive = TransactionalOperator.create(application.getBean(ReactiveManager.class));
    }

    @AfterAll
    void close() {
        application.close();
    }

    private @Nullable Integer shared(String key) {
        return CompletableFuture.supplyAsync(() -> cache.get(key, Integer.class))
                .join();
    }

    private String cachedByAnotherThread(String key) {
        CompletableFuture.runAsync(() -> accounts.find(key, 1)).join();
        assertThat(shared(key)).isOne();
        return key;
    }

    @Test
    void a_jta_transaction_evicts_when_it_really_ends() throws Exception {
        JtaTransactionManager ofSpring = application.getBean(JtaTransactionManager.class);
        TransactionManager jta = Objects.requireNonNull(ofSpring.getTransactionManager());

        jta.begin();
        new TransactionTemplate(ofSpring).executeWithoutResult(_ -> {
            accounts.close("joined");
            accounts.find("read", 1);
        });
        accounts.close("unseen");
        List.of("joined", "unseen").forEach(this::cachedByAnotherThread);
        assertThat(accounts.find("joined", 2)).isEqualTo(2);
        jta.commit();

        assertThat(List.of("joined", "unseen", "read")).map(this::shared).containsOnlyNulls();
    }

    @Test
    void a_reactive_transaction_stores_nothing_and_evicts_when_it_ends() {
        String id = cachedByAnotherThread(UUID.randomUUID().toString());

        reactive.transactional(accounts.saveLater(id, Mono.just(2))
                        .then(accounts.findLater(id + "read", 3))
                        .doOnNext(_ -> {
                            assertThat(shared(id)).isNull();
                            cachedByAnotherThread(id);
                        }))
                .block();

        assertThat(List.of(id, id + "read")).map(this::shared).containsOnlyNulls();
        accounts.findLater(id, 4).block();
        assertThat(shared(id)).isEqualTo(4);
    }

    @Test
    void a_publisher_has_its_intent_during_each_subscription_and_evicts_also_if_it_fails() throws SQLException {
        String id = UUID.randomUUID().toString();
        Flux<Integer> closing = accounts.closeLater(
                id,
                Mono.<Integer>fromCallable(() -> {
                            throw new IllegalStateException(intentOf(id));
                        })
                        .flux());
        assertThat(intentOf(id)).isEqualTo("no row");

        for (int subscription = 0; subscription < 2; subscription++) {
            cachedByAnotherThread(id);
            assertThatThrownBy(closing::blockLast).hasMessage(CACHE);
            assertThat(shared(id)).isNull();
            grid.awaitNoIntents();
        }
    }

    @Test
    void a_future_has_its_intent_until_it_ends_even_if_its_caller_has_cancelled() throws SQLException {
        String id = cachedByAnotherThread(UUID.randomUUID().toString());
        CompletableFuture<Integer> work = new CompletableFuture<>();

        accounts.closeWhenDone(id, work).cancel(true);
        assertThat(intentOf(id)).isEqualTo(CACHE);
        work.completeExceptionally(new IllegalStateException());

        assertThat(shared(id)).isNull();
        grid.awaitNoIntents();
    }

    private String intentOf(String key) throws SQLException {
        return grid.one("SELECT map FROM throughline.eviction_intent WHERE key = ?", key);
    }
}
