package io.throughline.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.testing.ConcurrentMapTestSuiteBuilder;
import com.google.common.collect.testing.TestStringMapGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.MapFeature;
import com.hazelcast.map.IMap;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import junit.framework.Test;
import junit.framework.TestCase;
import junit.framework.TestSuite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Guava testlib's suite for a {@code ConcurrentMap}, on a client's {@code IMap}. Stock members give the baseline. */
@Tag("faults")
@ExtendWith(Clusters.Shared.class)
class GuavaSuiteTest {

    private static final int THREADS = 6;

    /** Every test fills the map anew, so each thread needs only one. */
    private static final ThreadLocal<String> MAP_NAME =
            ThreadLocal.withInitial(() -> UUID.randomUUID().toString());

    @ParameterizedTest(name = "entries evicted from memory before each test: {0}")
    @ValueSource(booleans = {false, true})
    void the_grid_passes_every_test_that_stock_members_pass(boolean evicted, Clusters clusters) {
        Map<String, TestCase> onStock = tests(false);
        Map<String, TestCase> onGrid = tests(evicted);

        Clusters.Failures failures = clusters.compare(
                onStock.keySet(),
                THREADS,
                (name, cluster) -> run(
                        Objects.requireNonNull((cluster.equals(clusters.grid()) ? onGrid : onStock).get(name)),
                        cluster));

        int baseline = onStock.size() - failures.onStock().size();
        failures.onGrid().keySet().removeAll(failures.onStock().keySet());
        System.out.printf(
                "Guava, evicted: %s: stock members pass %d of %d, and the grid passes %d of those%n",
                evicted, baseline, onStock.size(), baseline - failures.onGrid().size());
        assertThat(baseline).as("tests that stock members pass").isGreaterThanOrEqualTo(650);
        assertThat(failures.onGrid()).as("failures only on the grid").isEmpty();
    }

    private static Optional<Throwable> run(TestCase test, Cluster cluster) {
        return cluster.failureOf(test::runBare);
    }

    /** Returns the tests by names that contain the view and the size that they test. */
    private static Map<String, TestCase> tests(boolean evicted) {
        TestSuite suite = ConcurrentMapTestSuiteBuilder.using(new TestStringMapGenerator() {
                    @Override
                    protected Map<String, String> create(Map.Entry<String, String>[] entries) {
                        return filled(entries, evicted);
                    }
                })
                .named("IMap")
                .withFeatures(
                        MapFeature.GENERAL_PURPOSE, CollectionFeature.SUPPORTS_ITERATOR_REMOVE, CollectionSize.ANY)
                .createTestSuite();
        Map<String, TestCase> tests = new LinkedHashMap<>();
        collect(suite, tests);
        assertThat(tests).hasSize(suite.countTestCases());
        return tests;
    }

    private static void collect(Test test, Map<String, TestCase> tests) {
        if (test instanceof TestSuite suite) {
            Collections.list(suite.tests()).forEach(part -> collect(part, tests));
        } else {
            tests.put(test.toString(), (TestCase) test);
        }
    }

    private static Map<String, String> filled(Map.Entry<String, String>[] entries, boolean evicted) {
        Map<String, String> content = new HashMap<>();
        for (Map.Entry<String, String> entry : entries) {
            content.put(entry.getKey(), entry.getValue());
        }
        IMap<String, String> map = Cluster.underTest().client().getMap(MAP_NAME.get());
        map.clear();
        map.putAll(content);
        if (evicted) {
            Cluster.underTest().dropCopies(map.getName());
        }
        return map;
    }
}
