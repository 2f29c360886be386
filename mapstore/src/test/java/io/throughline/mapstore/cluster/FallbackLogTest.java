package io.throughline.mapstore.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.bundle.OriginalLoggers;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class FallbackLogTest {

    private static final String NAME = "io.throughline.fallback";

    public static final class Application implements Runnable {
        @Override
        public void run() {
            FallbackLog.installIfNeeded();
            LoggerFactory.getLogger(NAME).warn("{} is not stored", "carts");
        }
    }

    /** Starts SLF4J first, as Vert.x does, and then logs as the classes of a bundle do. */
    public static final class Framework implements Runnable {
        @Override
        public void run() {
            LoggerFactory.getILoggerFactory();
            OriginalLoggers.getLogger(NAME).warn("{} is not stored", "carts");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Application.class, Framework.class})
    void without_a_provider_the_log_goes_to_the_jdk(Class<?> program) throws Exception {
        LoggerFactory.getILoggerFactory(); // The other tests keep their own provider.
        List<String> lines = new ArrayList<>();
        Logger target = Logger.getLogger(NAME);
        target.setFilter(line -> !lines.add(line.getLevel() + " " + line.getMessage()));
        URL[] withoutProvider = Stream.of(program, FallbackLog.class, OriginalLoggers.class, LoggerFactory.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (URLClassLoader loader = new URLClassLoader(withoutProvider, ClassLoader.getPlatformClassLoader())) {
            loader.loadClass(program.getName())
                    .asSubclass(Runnable.class)
                    .getConstructor()
                    .newInstance()
                    .run();
        } finally {
            target.setFilter(null);
        }

        assertThat(lines).containsExactly("WARNING carts is not stored");
        assertThat(System.getProperty("slf4j.provider")).isNull();
    }
}
