package io.throughline.conformance;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;
import org.junit.rules.TestRule;
import org.junit.runners.model.FrameworkMethod;
import org.junit.runners.model.InitializationError;
import org.junit.runners.model.Statement;
import org.junit.runners.model.TestClass;
import org.junit.runners.parameterized.BlockJUnit4ClassRunnerWithParameters;
import org.junit.runners.parameterized.TestWithParameters;

/** One of Hazelcast's JUnit 4 test classes, run without their own runners, which start and watch clusters of their own. */
final class HazelcastTests extends BlockJUnit4ClassRunnerWithParameters {

    /** @param parameters one set of parameters, if the class is parameterized */
    HazelcastTests(Class<?> type, @Nullable Object... parameters) throws InitializationError {
        super(new TestWithParameters("", new TestClass(type), Arrays.asList(parameters)));
    }

    /** Returns the tests, each with its setup and teardown, by names such as {@code ClientMapTest.testGet}. */
    Map<String, Executable> byName() {
        Map<String, Executable> tests = new TreeMap<>();
        for (FrameworkMethod test : getChildren()) {
            if (!isIgnored(test)) {
                tests.put(this + "." + test.getName(), () -> methodBlock(test).evaluate());
            }
        }
        return tests;
    }

    /** A test's own timeout could fail it on a slow machine, and would move it to a thread that no cluster serves. */
    @Override
    @SuppressWarnings("deprecation")
    protected Statement withPotentialTimeout(FrameworkMethod method, Object test, Statement next) {
        return next;
    }

    /** Their rules only add diagnostics to a failure. */
    @Override
    protected List<TestRule> getTestRules(Object test) {
        return List.of();
    }

    @Override
    public String toString() {
        return getTestClass().getJavaClass().getSimpleName();
    }
}
