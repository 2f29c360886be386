package io.throughline.spring;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Hibernate gives a method the entities that its context has loaded earlier, so a result may be older than its method. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class JpaTest {

    private static final String CACHE = "codes-items";

    @Entity(name = "item")
    static class Item {
        @Id
        long id;

        long price;
    }

    static class Items {
        private final EntityManager entities;

        Items(EntityManagerFactory factory) {
            this.entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
        }

        public long load(long id) {
            return entities.find(Item.class, id).price;
        }

        @Cacheable(CACHE)
        public long price(long id) {
            return load(id);
        }

        @CacheEvict(cacheNames = CACHE, key = "#id")
        @Transactional
        public void save(long id, long price) {
            Item item = new Item();
            item.id = id;
            item.price = price;
            entities.merge(item);
        }
    }

    @EnableAutoConfiguration
    @EnableCaching(proxyTargetClass = true)
    @EnableTransactionManagement(proxyTargetClass = true)
    @Import(Items.class)
    static class Application {
        @Bean
        LocalContainerEntityManagerFactoryBean entities(
                @Value("${bank.url}") String url, @Value("${bank.password}") String password) {
            DataSource database = new DriverManagerDataSource(url, "postgres", password);
            LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(database);
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            factory.setManagedTypes(PersistenceManagedTypes.of(Item.class.getName()));
            factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "update"));
            factory.setEntityManagerInitializer(manager -> manager.setProperty("own", true));
            return factory;
        }

        @Bean
        JpaTransactionManager transactions(EntityManagerFactory factory) {
            return new JpaTransactionManager(factory);
        }
    }

    private final GridOfOne grid = new GridOfOne();
    private final ConfigurableApplicationContext application = grid.run(Application.class, grid.bankArguments());
    private final Items items = application.getBean(Items.class);
    private final EntityManagerFactory factory = application.getBean(EntityManagerFactory.class);
    private final TransactionTemplate transaction =
            new TransactionTemplate(application.getBean(JpaTransactionManager.class));
    private long id;

    JpaTest() throws IOException, SQLException {}

    @BeforeEach
    void saveTwoItems() {
        id += 2;
        items.save(id, 1);
        items.save(id + 1, 1);
    }

    @AfterAll
    void close() throws IOException {
        application.close();
        grid.close();
    }

    private void loadAndHaveItChanged() {
        items.load(id);
        CompletableFuture.runAsync(() -> items.save(id, 2)).join();
    }

    private @Nullable Long cached(long key) {
        return Objects.requireNonNull(application.getBean(CacheManager.class).getCache(CACHE))
                .get(key, Long.class);
    }

    /** Binds a context as Spring's {@code OpenEntityManagerInViewInterceptor} does. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void with_open_in_view_a_change_counts_from_the_start_of_the_request(boolean inTransaction) {
        Runnable reads = () -> assertThat(items.price(id) + items.price(id + 1)).isEqualTo(2);
        try (EntityManager ofRequest = factory.createEntityManager()) {
            assertThat(ofRequest.getProperties()).containsKey("own");
            TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(ofRequest));
            try {
                loadAndHaveItChanged();
                if (inTransaction) {
                    transaction.executeWithoutResult(_ -> reads.run());
                } else {
                    reads.run();
                }
            } finally {
                TransactionSynchronizationManager.unbindResource(factory);
            }
        }

        assertThat(cached(id)).isNull();
        assertThat(cached(id + 1)).isOne();
    }

    /** That is where a {@code @TransactionalEventListener} runs. */
    @Test
    void what_is_read_after_a_transactions_completion_is_not_stored() {
        transaction.executeWithoutResult(_ -> {
            loadAndHaveItChanged();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    items.price(id);
                    items.price(id + 1);
                }
            });
        });

        assertThat(cached(id)).isNull();
        assertThat(cached(id + 1)).isNull();
    }
}
