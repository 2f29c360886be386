package io.throughline.spring;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.client.ResilientGrid;
import io.throughline.client.ResilientMap;
import io.throughline.spring.Prices.Country;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kotlin.Metadata;
import kotlin.coroutines.Continuation;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.KeyGenerator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A client of a grid, whose one member is an application too. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class ApplicationTest {

    @EnableAutoConfiguration
    @EnableCaching(proxyTargetClass = true)
    @Import(Prices.class)
    static class ClientApplication {}

    private final GridOfOne grid = new GridOfOne();
    private final ConfigurableApplicationContext application = grid.run(
            ClientApplication.class, "--throughline.cache.maps=words,prices,numbered", "--throughline.near-cache=near");
    private final Prices prices = application.getBean(Prices.class);

    ApplicationTest() throws IOException {}

    @BeforeEach
    void noCallsYet() {
        calls(); // of an earlier test
    }

    @Test
    void what_the_resilient_map_writes_the_member_reads() {
        application.getBean(ResilientGrid.class).<String>map("words").put("hello", "world");

        HazelcastInstance member = grid.member().getBean(HazelcastInstance.class);
        assertThat(member.getMap("words").get("hello")).isEqualTo("world");
        assertThat(member).isNotSameAs(application.getBean(HazelcastInstance.class));
    }

    @Test
    void one_property_turns_on_the_near_cache_of_a_client_and_of_a_member() {
        for (ConfigurableApplicationContext each : List.of(application, grid.member())) {
            ResilientMap<String> near = each.getBean(ResilientGrid.class).map("near");
            IMap<String, String> plain = each.getBean(HazelcastInstance.class).getMap("near");

            await().until(() -> near.get("absent").value() == null
                    && plain.getLocalMapStats().getNearCacheStats().getHits() > 0);
        }
    }

    @Test
    void a_result_is_the_row_of_its_parameter() throws SQLException {
        assertThat(prices.word("tree")).isEqualTo("a tree");
        assertThat(prices.word("tree")).isEqualTo("a tree");

        assertThat(calls()).isOne();
        assertThat(grid.row("words", "tree")).isEqualTo("a tree");
    }

    @Test
    void a_map_with_long_keys_takes_any_whole_number_and_nothing_else() {
        Cache cache =
                Objects.requireNonNull(application.getBean(CacheManager.class).getCache("numbered"));

        cache.put(7, "seven");

        assertThat(grid.member()
                        .getBean(HazelcastInstance.class)
                        .getMap("numbered")
                        .get(7L))
                .isEqualTo("seven");
        assertThat(cache.get(7L, String.class)).isEqualTo("seven");
        assertThatThrownBy(() -> cache.get("007")).hasMessageContaining("would share its entry with 7");
        assertThatThrownBy(() -> cache.get("seven"))
                .hasMessageContaining("cache 'numbered': the key 'seven' is not a whole number");
    }

    @Test
    void several_parameters_are_one_readable_key_that_no_others_have() throws SQLException {
        assertThat(prices.joined("a,b", "c")).isEqualTo("a,b and c");
        assertThat(prices.joined("a", "b,c")).isEqualTo("a and b,c");
        assertThat(prices.word("[\"a\",\"b,c\"]")).isEqualTo("a [\"a\",\"b,c\"]");
        assertThat(prices.joined("a", "b,c")).isEqualTo("a and b,c");
        assertThat(prices.price(Country.DE, 7)).isEqualTo(Prices.EURO);

        assertThat(calls()).isEqualTo(4);
        assertThat(grid.row("words", "[\"a,b\",\"c\"]")).isEqualTo("a,b and c");
        assertThat(grid.row("prices", "[\"DE\",7]"))
                .isEqualTo("{\"amount\":9.90,\"currency\":\"EUR\",\"since\":\"2026-01-31\"}");
    }

    @Test
    void a_null_result_is_kept_as_json_and_refused_as_text() throws SQLException {
        assertThat(prices.price(Country.FR, -1)).isNull();
        assertThat(prices.price(Country.FR, -1)).isNull();

        assertThat(calls()).isOne();
        assertThat(grid.row("prices", "[\"FR\",-1]")).isEqualTo("null");
        assertThatThrownBy(() -> prices.word("absent"))
                .hasMessageContaining("cache 'words': a null result has no value in a map of value-format text")
                .hasMessageContaining("unless = \"#result == null\"");
    }

    @Test
    void a_put_of_what_the_map_cannot_hold_evicts_the_older_result() {
        Cache cache =
                Objects.requireNonNull(application.getBean(CacheManager.class).getCache("words"));
        cache.put("replaced", "old");

        assertThatThrownBy(() -> cache.put("replaced", null)).hasMessageContaining("a null result has no value");

        assertThat(cache.get("replaced")).isNull();
    }

    @Test
    void results_come_back_as_what_the_method_returns() {
        for (int call = 0; call < 2; call++) {
            assertThat(prices.history(5)).containsExactly(Prices.EURO, Prices.EURO);
            assertThat(prices.maybe("m")).contains(Prices.EURO);
            assertThat(prices.later("l").join()).isEqualTo(Prices.EURO);
            assertThat(prices.once("o")).isEqualTo(Prices.EURO);
        }
        assertThat(calls()).isEqualTo(4);
    }

    @Test
    void a_cached_method_may_call_another_of_the_same_cache() {
        // Texts of the same hash code.
        assertThat(prices.chained(prices, "AaAa", "BBBB", "AaBB")).isEqualTo(Prices.EURO);

        assertThat(calls()).isEqualTo(3);
    }

    @Test
    void an_evicted_result_is_made_anew() throws SQLException {
        prices.word("leaf");
        prices.forget("leaf");

        assertThat(grid.row("words", "leaf")).isEqualTo("null"); // a tombstone
        prices.word("leaf");
        assertThat(calls()).isEqualTo(2);
    }

    @Test
    void what_does_not_work_says_so_and_names_the_way_out() {
        assertThatThrownBy(() -> prices.withoutText(Prices.EURO)).hasMessageContaining("key = \"#order.id\"");
        assertThatThrownBy(() -> prices.misspelt("m"))
                .hasMessageContaining("there is no cache 'price': throughline.cache.maps has words, prices");
        assertThatThrownBy(prices::forgetAll).hasMessageContaining("Set whole-map-calls: stored");
    }

    @Nested
    class WithTheStartersConfigurer extends CachedResultsContract {
        WithTheStartersConfigurer() {
            super(grid, Orders.Application.class);
        }
    }

    @Nested
    class WithAConfigurerThatOnlyHandlesErrors extends CachedResultsContract {
        WithAConfigurerThatOnlyHandlesErrors() {
            super(grid, Orders.LenientApplication.class);
        }
    }

    @Nested
    class WithAConfigurerThatDecoratesTheCaches extends CachedResultsContract {
        WithAConfigurerThatDecoratesTheCaches() {
            super(grid, Orders.DecoratingApplication.class);
        }
    }

    @Nested
    class WithObjectsInMapsOfAPattern extends ObjectCachesContract {
        WithObjectsInMapsOfAPattern() {
            super(grid);
        }
    }

    @Nested
    class WithTimesToLive extends ExpiringCachesContract {
        WithTimesToLive() {
            super(grid);
        }
    }

    @Nested
    class InTransactions extends TransactionsContract {
        InTransactions() {
            super(grid);
        }
    }

    @Nested
    class InOtherTransactions extends OtherTransactionsContract {
        InOtherTransactions() {
            super(grid);
        }
    }

    @Nested
    class BesideAnotherApplication extends TwoApplicationsContract {
        BesideAnotherApplication() throws SQLException {
            super(grid);
        }
    }

    @Test
    void a_synchronized_method_runs_without_a_monitor_that_would_pin_a_virtual_thread() {
        Cache cache =
                Objects.requireNonNull(application.getBean(CacheManager.class).getCache("prices"));

        int monitors = cache.get(
                "monitors",
                () -> ManagementFactory.getThreadMXBean()
                        .getThreadInfo(new long[] {Thread.currentThread().threadId()}, true, false)[0]
                        .getLockedMonitors()
                        .length);

        assertThat(monitors).isZero();
    }

    /** Kotlin compiles a suspend function to this. */
    @Metadata
    interface Suspending {
        Object price(String id, Continuation<? super String> continuation);
    }

    @Test
    void a_suspend_function_has_the_key_of_its_declared_parameters() {
        Continuation<?> hidden = ProxyFactory.getProxy(Continuation.class, (MethodInterceptor) call -> null);
        KeyGenerator keys = Objects.requireNonNull(
                application.getBean(CachingConfigurer.class).keyGenerator());
        Method suspending = ClassUtils.getMethod(Suspending.class, "price", String.class, Continuation.class);

        assertThat(keys.generate(prices, suspending, "milk", hidden)).isEqualTo("milk");
        assertThat(keys.generate(prices, suspending, "oats", 2, hidden)).isEqualTo(List.of("oats", 2));
    }

    @Test
    void a_cache_has_micrometers_usual_meters() {
        MeterRegistry meters = application.getBean(MeterRegistry.class);
        Supplier<List<Double>> counts = () -> Stream.of(
                        meters.get("cache.gets").tag("result", "hit"),
                        meters.get("cache.gets").tag("result", "miss"),
                        meters.get("cache.puts"),
                        meters.get("cache.evictions"))
                .map(meter -> meter.tag("cache", "words").counter().count())
                .toList();
        List<Double> before = counts.get();

        List.of("metered", "metered", "metered").forEach(prices::word);
        prices.forget("metered");

        assertThat(counts.get())
                .containsExactly(before.get(0) + 2, before.get(1) + 1, before.get(2) + 1, before.get(3) + 1);
    }

    @Test
    void results_keep_their_types_with_an_interceptor_of_the_application() {
        try (ConfigurableApplicationContext intercepting =
                grid.run(Orders.InterceptingApplication.class, "--throughline.cache.maps=prices")) {
            Orders orders = intercepting.getBean(Orders.class);

            assertThat(orders.names("intercepted")).containsEntry(1, "tea");
            assertThat(orders.names("intercepted")).containsEntry(1, "tea");
            assertThat(orders.calls()).isOne();
        }
    }

    @Test
    void client_and_member_tell_their_health_and_metrics() throws ReflectiveOperationException {
        application.getBean(ResilientGrid.class).map("words").get("hello");

        assertThat(health(application)).isEqualTo("UP {members=1}");
        assertThat(health(grid.member())).isEqualTo("UP {members=1}");
        assertThat(application
                        .getBean(MeterRegistry.class)
                        .find("throughline.client.operation")
                        .timer())
                .isNotNull();
        assertThat(grid.member()
                        .getBean(MeterRegistry.class)
                        .find("throughline.batch.rows")
                        .summary())
                .isNotNull();
    }

    /** Boot 4's indicators are of another package. */
    static String health(ConfigurableApplicationContext application) throws ReflectiveOperationException {
        Object indicator = application.getBean("throughlineHealthIndicator");
        Method health = ReflectionUtils.getUniqueDeclaredMethods(
                indicator.getClass(), method -> method.getName().equals("health") && method.getParameterCount() == 0)[
                0];
        health.setAccessible(true);
        return health.invoke(indicator).toString();
    }

    private int calls() {
        return prices.calls();
    }

    @AfterAll
    void a_client_goes_on_without_members_and_leaves_when_its_context_is_closed() throws Exception {
        try (grid;
                application) {
            prices.word("last");
            calls();
            grid.member().close();

            assertThat(prices.word("last")).isEqualTo("a last");
            assertThat(calls()).isZero();
            await().untilAsserted(() ->
                    assertThat(health(application)).startsWith("UP ").contains("members=0", "no member answers"));

            HazelcastInstance client = application.getBean(HazelcastInstance.class);
            application.close();
            assertThat(client.getLifecycleService().isRunning()).isFalse();
        }
    }
}
