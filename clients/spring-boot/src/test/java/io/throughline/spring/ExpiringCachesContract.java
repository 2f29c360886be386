package io.throughline.spring;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.core.HazelcastInstance;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;

/** Caches with a time to live, and caches that can be cleared. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ExpiringCachesContract {

    @EnableAutoConfiguration
    static class Application {}

    private final GridOfOne grid;
    private final ConfigurableApplicationContext application;

    ExpiringCachesContract(GridOfOne grid) {
        this.grid = grid;
        this.application = grid.run(
                Application.class,
                "--throughline.cache.maps=codes-*,words",
                "--throughline.cache.default-time-to-live=1h",
                "--throughline.cache.time-to-live[codes-long*]=2h",
                "--throughline.cache.time-to-live.codes-longest=3h",
                "--throughline.cache.time-to-live.codes-kept=0",
                "--throughline.cache.time-to-live.words=0");
    }

    @AfterAll
    void close() {
        application.close();
    }

    private Cache cache(String name) {
        return Objects.requireNonNull(application.getBean(CacheManager.class).getCache(name));
    }

    @ParameterizedTest
    @CsvSource({"codes-any, 60", "codes-longer, 120", "codes-longest, 180", "codes-kept, never"})
    void every_way_of_storing_a_result_gives_it_the_time_of_its_cache(String name, String minutes) throws SQLException {
        cache(name).put("put", 1);
        cache(name).putIfAbsent("absent", 2);
        cache(name).get("loaded", () -> 3);
        cache(name).retrieve("retrieved", () -> completedFuture(4)).join();

        assertThat(grid.one("""
                        SELECT string_agg(coalesce(round(extract(epoch FROM expires_at - written_at) / 60)::text, 'never'), ' ')
                        FROM codes.entries WHERE map = ?""", name).split(" ")).containsExactly(minutes, minutes, minutes, minutes);
    }

    @Test
    void methods_that_block_after_a_miss_do_not_wait_for_each_other() {
        int methods = 2 * ForkJoinPool.getCommonPoolParallelism();
        CountDownLatch running = new CountDownLatch(methods);
        Supplier<CompletableFuture<Boolean>> method = () -> {
            running.countDown();
            try {
                return completedFuture(running.await(10, TimeUnit.SECONDS));
            } catch (InterruptedException e) {
                return CompletableFuture.failedFuture(e);
            }
        };

        // Each caller has a thread, because it runs the method itself if the miss is known at once.
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Boolean>> metAllOthers = IntStream.range(0, methods)
                    .mapToObj(key -> CompletableFuture.supplyAsync(
                            () -> cache("codes-blocking")
                                    .retrieve("key " + key, method)
                                    .join(),
                            callers))
                    .toList();

            assertThat(metAllOthers).map(CompletableFuture::join).containsOnly(true);
        }
    }

    @Test
    void a_cache_for_which_no_time_was_chosen_gets_one_warning() {
        Logger logger = (Logger) LoggerFactory.getLogger("io.throughline.spring.cache");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        try (ConfigurableApplicationContext other = grid.run(
                Application.class,
                "--throughline.cache.maps=codes-*",
                "--throughline.cache.time-to-live.codes-short=1h",
                "--throughline.cache.time-to-live[codes-kept*]=0")) {
            logger.addAppender(log);
            Stream.of("codes-short", "codes-kept-1", "codes-endless", "codes-endless")
                    .forEach(other.getBean(CacheManager.class)::getCache);
            cache("codes-with-default");
        } finally {
            logger.detachAppender(log);
        }

        assertThat(log.list)
                .map(ILoggingEvent::getFormattedMessage)
                .singleElement()
                .asString()
                .contains("throughline.cache.time-to-live[codes-endless]");
    }

    @Test
    void clearing_a_cache_also_removes_the_results_that_have_left_memory() {
        cache("codes-cleared").put("a", 1);
        cache("codes-beside").put("a", 2);
        application.getBean(HazelcastInstance.class).getMap("codes-cleared").evictAll();

        cache("codes-cleared").invalidate();

        assertThat(cache("codes-cleared").get("a")).isNull();
        assertThat(cache("codes-beside").get("a", Integer.class)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "words, time-to-live.words=1h, Set entry-ttl: row",
        "tr*, default-time-to-live=1h, the cache 'trips-*'",
        "codes-*, time-to-live.code=1h, names no cache",
        "codes-*, time-to-live.codes-a=-1s, is negative"
    })
    void a_time_that_cannot_be_kept_stops_the_start(String maps, String property, String reason) {
        assertThatThrownBy(() -> grid.run(
                        Application.class, "--throughline.cache.maps=" + maps, "--throughline.cache." + property))
                .isInstanceOf(RuntimeException.class);

        assertThat(ReportedFailure.take()).contains(reason);
    }
}
