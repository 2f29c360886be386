package io.throughline.spring;

import static io.throughline.spring.Orders.ORDER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.client.ResilientGrid;
import io.throughline.spring.Orders.Express;
import io.throughline.spring.Orders.Order;
import io.throughline.spring.Orders.Parcel;
import io.throughline.spring.Orders.Session;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;

/** A cached method returns what it returned the first time, however the application has set its caching up. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class CachedResultsContract {

    private final GridOfOne grid;
    private final ConfigurableApplicationContext application;
    private final Orders orders;
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.throughline.spring.cache");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private String key = "";

    CachedResultsContract(GridOfOne grid, Class<?> setup) {
        this.grid = grid;
        application = grid.run(setup, "--throughline.cache.maps=prices");
        orders = application.getBean(Orders.class);
        log.start();
        logger.addAppender(log);
    }

    @BeforeEach
    void startAfresh() {
        key = UUID.randomUUID().toString();
        orders.calls();
        log.list.clear();
    }

    @AfterAll
    void close() {
        logger.detachAppender(log);
        application.close();
    }

    @Test
    void results_keep_their_types_zones_and_subclasses() throws SQLException {
        for (int call = 0; call < 2; call++) {
            assertThat(orders.order(key, 1)).isEqualTo(ORDER);
            assertThat(orders.names(key + "n")).isEqualTo(Map.of(1, "tea"));
            assertThat(orders.namesOfNamedManager(key + "m")).isEqualTo(Map.of(1, "tea"));
            assertThat(orders.parcel(key + "p")).isInstanceOf(Express.class);
            assertThat(orders.anything(key + "a")).isEqualTo(ORDER);
        }
        assertThat(orders.calls()).isEqualTo(5);
        assertThat(grid.row("prices", "[\"" + key + "\",1]")).contains("Asia/Tokyo");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void futures_monos_and_fluxes_are_cached_by_their_content() {
        for (int call = 0; call < 2; call++) {
            assertThat(orders.future(key + "a").join()).isEqualTo(ORDER);
            assertThat(orders.futureOnce(key + "b").join()).isEqualTo(ORDER);
            assertThat(orders.mono(key + "c").block()).isEqualTo(ORDER);
            assertThat(orders.monoOnce(key + "d").block()).isEqualTo(ORDER);
            assertThat(orders.flux(key + "e").collectList().block()).containsExactly(ORDER, ORDER);
            assertThat(orders.fluxOnce(key + "f").collectList().block()).containsExactly(ORDER, ORDER);
        }
        assertThat(orders.calls()).isEqualTo(6);
    }

    @Test
    void a_result_that_would_change_is_computed_each_time_with_one_warning_for_its_method() throws SQLException {
        for (int call = 0; call < 3; call++) {
            assertThat(orders.session(key)).isEqualTo(new Session("ada", "x1"));
            assertThat(orders.sessionOnce(key).block()).isEqualTo(new Session("ada", "x1"));
        }
        assertThat(orders.calls()).isEqualTo(6);
        assertThat(grid.row("prices", key)).isEqualTo("no row");
        assertThat(warnings())
                .hasSize(2)
                .first()
                .asString()
                .contains("cache 'prices'", "Orders.session", "Orders$Session", "result.token comes back as null");
    }

    @Test
    void a_put_of_a_result_that_would_change_removes_the_older_result() throws SQLException {
        orders.logIn(key, null);
        assertThat(orders.session(key)).isEqualTo(new Session("bob", null));

        orders.logIn(key, "x2");

        assertThat(grid.row("prices", key)).isEqualTo("null"); // a tombstone
    }

    @Test
    void a_subclass_that_one_method_puts_is_read_by_another_that_declares_its_base_class() {
        orders.ship(key);

        assertThat(orders.parcel(key)).isInstanceOf(Express.class);
        assertThat(orders.calls()).isZero();
    }

    /** Each text is what release 25e2933 stored. */
    @Test
    void rows_of_the_earlier_release_are_hits() {
        store(key + "n", "{\"1\":\"coffee\"}");
        store(key + "f", "[{\"id\":7,\"due\":\"2024-03-01T00:30:00+09:00\"}]");

        assertThat(orders.names(key + "n")).isEqualTo(Map.of(1, "coffee"));
        assertThat(orders.flux(key + "f").collectList().block())
                .containsExactly(new Order(7, ORDER.due().withFixedOffsetZone()));
        assertThat(orders.calls()).isZero();
    }

    @Test
    void a_row_that_names_a_foreign_class_is_a_miss_and_is_replaced() {
        store(key, "[\"throughline:typed\",[\"java.io.File\",\"a\"]]");

        assertThat(orders.anything(key)).isEqualTo(ORDER);
        assertThat(orders.anything(key)).isEqualTo(ORDER);

        assertThat(orders.calls()).isOne();
        assertThat(warnings()).singleElement().asString().contains("Orders.anything", "java.io.File");
    }

    @Test
    void a_row_of_an_older_class_is_a_miss_and_is_replaced() {
        Cache cache =
                Objects.requireNonNull(application.getBean(CacheManager.class).getCache("prices"));
        store(key, "{\"kilos\":2}");
        assertThat(cache.get(key, Parcel.class)).isNull();

        assertThat(orders.parcel(key)).isInstanceOf(Express.class);
        assertThat(orders.parcel(key)).isInstanceOf(Express.class);

        assertThat(orders.calls()).isOne();
        assertThat(warnings()).last().asString().contains("Orders.parcel", "result.grams is missing");
    }

    @Test
    void direct_calls_of_the_cache_share_rows_with_the_methods() throws SQLException {
        Cache cache =
                Objects.requireNonNull(application.getBean(CacheManager.class).getCache("prices"));

        cache.put(key, new Parcel());
        assertThat(grid.row("prices", key)).isEqualTo("{\"grams\":500}");
        assertThat(cache.get(key, Parcel.class)).isExactlyInstanceOf(Parcel.class);
        assertThatThrownBy(() -> cache.get(key, Long.class)).hasMessageContaining("cannot be read as java.lang.Long");

        cache.put(key, new Express());
        assertThat(orders.parcel(key)).isInstanceOf(Express.class);
        assertThat(cache.get(key, Express.class)).isNotNull();

        assertThat(cache.get(key + "l", () -> ORDER)).isEqualTo(ORDER);
        assertThat(cache.get(key + "l", () -> new Order(8, ORDER.due()))).isEqualTo(ORDER);
        assertThat(orders.calls()).isZero();
    }

    private void store(String rowKey, String json) {
        application.getBean(ResilientGrid.class).map("prices").put(rowKey, new HazelcastJsonValue(json));
    }

    private List<String> warnings() {
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
