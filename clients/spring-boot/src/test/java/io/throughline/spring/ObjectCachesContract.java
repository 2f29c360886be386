package io.throughline.spring;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import io.throughline.client.ResilientGrid;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.Serialized;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

/** Caches on maps that come by the pattern {@code trips-*}, whose keys and values have the format {@code any}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ObjectCachesContract {

    /** Hazelcast serializes this as Compact. */
    record Route(String from, String to) {}

    record Trip(Route route, int minutes) {}

    record Departure(ZonedDateTime time) implements Serializable {}

    record Timetable(Map<String, Departure> departures) implements Serializable {}

    static final class Ticket implements Serializable {
        final transient String holder;

        Ticket(String holder) {
            this.holder = holder;
        }
    }

    /** Behaves like a class that has changed since its row was written. */
    static final class Outdated implements Serializable {
        private void readObject(ObjectInputStream in) throws InvalidObjectException {
            throw new InvalidObjectException("outdated");
        }
    }

    static class Trips {
        static final Departure NIGHT = new Departure(ZonedDateTime.parse("2024-10-27T02:30+01:00[Europe/Berlin]"));

        private final AtomicInteger calls = new AtomicInteger();

        /** Since this was last asked. */
        public int calls() {
            return calls.getAndSet(0);
        }

        @Cacheable("trips-found")
        public @Nullable Trip find(Route route) {
            calls.incrementAndGet();
            return route.from().equals(route.to()) ? null : new Trip(route, 90);
        }

        @Cacheable("trips-departures")
        public CompletableFuture<Departure> departure(Route route, long day) {
            calls.incrementAndGet();
            return CompletableFuture.completedFuture(NIGHT);
        }

        @CacheEvict(cacheNames = "trips-departures", key = "{#route, #day}")
        public void cancel(long day, Route route) {}

        @Cacheable("trips-tickets")
        public Ticket ticket(String holder) {
            calls.incrementAndGet();
            return new Ticket(holder);
        }

        @Cacheable("trips-tickets")
        public Object unserializable(int id) {
            calls.incrementAndGet();
            return (Runnable) () -> {};
        }

        @Cacheable("trips-tickets")
        public String holder(Ticket ticket) {
            return ticket.holder;
        }
    }

    @EnableAutoConfiguration
    @EnableCaching(proxyTargetClass = true)
    @Import(Trips.class)
    static class Application {}

    private final ConfigurableApplicationContext application;
    private final Trips trips;

    ObjectCachesContract(GridOfOne grid) {
        application = grid.run(
                Application.class, "--throughline.cache.maps=t*,trips-found", "--throughline.near-cache=trips-near");
        trips = application.getBean(Trips.class);
    }

    @BeforeEach
    void noCallsYet() {
        trips.calls();
    }

    @AfterAll
    void close() {
        application.close();
    }

    @Test
    void an_object_is_the_key_and_a_plain_client_finds_the_result_under_it() {
        Route route = new Route("Bonn", "Ulm");

        trips.find(route);

        assertThat(trips.find(new Route("Bonn", "Ulm"))).isEqualTo(new Trip(route, 90));
        assertThat(trips.calls()).isOne();
        IMap<Route, Trip> map = application.getBean(HazelcastInstance.class).getMap("trips-found");
        map.evict(route);
        assertThat(map.get(route)).isEqualTo(new Trip(route, 90));
    }

    @Test
    void null_is_cached() {
        assertThat(trips.find(new Route("Bonn", "Bonn"))).isNull();
        assertThat(trips.find(new Route("Bonn", "Bonn"))).isNull();

        assertThat(trips.calls()).isOne();
    }

    @Test
    void several_parameters_are_the_same_key_however_it_is_built() {
        Route route = new Route("Kiel", "Jena");
        trips.departure(route, 3).join();
        // Spring may complete the future before it has stored the result.
        await().until(() -> cache("trips-departures").get(List.of(route, 3L)) != null);

        assertThat(trips.departure(route, 3).join()).isEqualTo(Trips.NIGHT);
        assertThat(trips.calls()).isOne();
        assertThat(cache("trips-departures").get(new SimpleKey(route, 3L), Departure.class))
                .isEqualTo(Trips.NIGHT);
        trips.cancel(3, route);
        assertThat(cache("trips-departures").get(List.of(route, 3L))).isNull();
    }

    @Test
    void a_result_that_would_not_come_back_the_same_is_not_cached() {
        for (int call = 0; call < 2; call++) {
            assertThat(trips.ticket("Ada").holder).isEqualTo("Ada");
            assertThat(trips.unserializable(1)).isInstanceOf(Runnable.class);
        }
        assertThat(trips.calls()).isEqualTo(4);
    }

    @Test
    void a_key_that_would_lose_a_field_is_refused() {
        assertThatThrownBy(() -> trips.holder(new Ticket("Ada")))
                .hasMessageContainingAll(
                        "cache 'trips-tickets'", "key.holder comes back as null", "key = \"#order.id\"");
    }

    @Test
    void a_row_that_the_method_cannot_read_is_a_miss_and_is_replaced() {
        Route otherType = new Route("Hof", "Gera");
        Route outdated = new Route("Hof", "Suhl");
        var map = application.getBean(ResilientGrid.class).map("trips-found", Route.class);
        map.put(otherType, "a text");
        map.put(outdated, new Outdated());
        assertThat(cache("trips-found").retrieve(outdated))
                .succeedsWithin(PATIENCE)
                .isNull();

        for (Route route : List.of(otherType, outdated, otherType, outdated)) {
            assertThat(trips.find(route)).isEqualTo(new Trip(route, 90));
        }

        assertThat(trips.calls()).isEqualTo(2);
        map.put(outdated, new Outdated());
        assertThat(cache("trips-found").putIfAbsent(outdated, "replaced")).isNull();
        assertThat(map.get(outdated).value()).isEqualTo("replaced");
    }

    @Test
    void an_object_of_an_older_class_is_a_miss_also_in_the_near_cache() {
        GenericRecord olderRoute = GenericRecordBuilder.compact(Route.class.getName())
                .setString("from", "Hof")
                .build();
        GenericRecord olderTrip = GenericRecordBuilder.compact(Trip.class.getName())
                .setGenericRecord("route", olderRoute)
                .setInt32("minutes", 5)
                .build();
        Serialization serialization = Serialization.of(application.getBean(HazelcastInstance.class));
        byte[] departure = serialization.serialize(Trips.NIGHT).bytes();
        // Java's serialization leaves a record's component null if the stream has it under another name.
        Serialized olderDeparture = new Serialized(new String(departure, ISO_8859_1)
                .replace("\0\4time", "\0\4when")
                .getBytes(ISO_8859_1));
        IMap<String, Object> map = application.getBean(HazelcastInstance.class).getMap("trips-near");

        for (Object older : List.of(olderTrip, Serialization.forHazelcast(olderDeparture))) {
            map.set("key", older);
            for (int call = 0; call < 3; call++) {
                assertThat(cache("trips-near").get("key")).isNull();
            }
        }
    }

    @Test
    void an_object_fits_although_its_bytes_differ_when_it_is_serialized_again() {
        Timetable table = new Timetable(new HashMap<>(4_096));
        table.departures().put("night", Trips.NIGHT);

        cache("trips-near").put("table", table);

        for (int call = 0; call < 3; call++) {
            assertThat(cache("trips-near").get("table", Timetable.class)).isEqualTo(table);
        }
    }

    @Test
    void a_wildcard_stands_only_for_maps_that_the_grid_stores() {
        CacheManager caches = application.getBean(CacheManager.class);

        assertThat(caches.getCache("trips-new")).isNotNull();
        assertThat(caches.getCache("tours")).isNull();
        assertThat(caches.getCache("words")).isNull();
        assertThat(caches.getCacheNames()).contains("trips-found", "trips-new").doesNotContain("t*", "tours");
    }

    private Cache cache(String name) {
        return Objects.requireNonNull(application.getBean(CacheManager.class).getCache(name));
    }
}
