package io.throughline.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.hibernate.HazelcastCacheRegionFactory;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.Map;
import java.util.Optional;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.cfg.Configuration;

/** Hibernate's second-level cache and query cache. A price that was changed with plain SQL shows whether an answer is from the cache. */
final class HibernateCache implements Library {

    @Entity(name = "Book")
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
    static class Book {
        @Id
        int id;

        int price;
    }

    private final Site site;
    private final SessionFactory sessions;

    HibernateCache(HazelcastInstance hazelcast, Site site) {
        this.site = site;
        Configuration configuration = new Configuration().addAnnotatedClass(Book.class);
        configuration
                .getProperties()
                .putAll(Map.of(
                        "hibernate.connection.datasource",
                        site.database(),
                        "hibernate.cache.region.factory_class",
                        new HazelcastCacheRegionFactory(hazelcast),
                        "hibernate.cache.use_query_cache",
                        "true"));
        sessions = configuration.buildSessionFactory();
    }

    @Override
    public void firstUse() {
        site.execute(
                "CREATE TABLE book (id int PRIMARY KEY, price int)", "INSERT INTO book VALUES (1, 5), (2, 5), (3, 5)");
        assertThat(price(1)).contains(5);
        assertThat(total()).isEqualTo(15);

        change("update Book set price = 6");
        sessions.inTransaction(session -> session.find(Book.class, 3).price = 7);

        assertThat(price(1)).contains(6);
        assertThat(price(2)).contains(6);
        assertThat(price(3)).contains(7);
    }

    @Override
    public void afterIdleSeconds() {
        assertThat(total()).as("the cached query is outdated").isEqualTo(19);
        site.execute("UPDATE book SET price = 8");
        assertThat(price(1)).as("the cached price").contains(6);

        change("delete from Book where id = 2");

        assertThat(price(2)).isEmpty();
        assertThat(price(1)).contains(8);
    }

    @Override
    public void afterRestart(boolean stored) {
        assertThat(price(2)).isEmpty();
        assertThat(price(3)).contains(8);
        site.execute("UPDATE book SET price = 9");
        assertThat(price(1)).as("a restart does not empty a stored cache").contains(stored ? 8 : 9);

        sessions.getCache().evictAllRegions();

        assertThat(price(1)).contains(9);
    }

    private Optional<Integer> price(int id) {
        return sessions.fromTransaction(
                session -> Optional.ofNullable(session.find(Book.class, id)).map(book -> book.price));
    }

    private long total() {
        return sessions.fromTransaction(session -> session.createQuery("select sum(price) from Book", Long.class)
                .setCacheable(true)
                .getSingleResult());
    }

    private void change(String query) {
        sessions.inTransaction(session -> session.createMutationQuery(query).executeUpdate());
    }

    @Override
    public void stop() {
        sessions.close();
    }
}
