package io.throughline.mapstore.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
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

    @Test
    void without_a_provider_the_log_goes_to_the_jdk() throws Exception {
        LoggerFactory.getILoggerFactory(); // The other tests keep their own provider.
        List<String> lines = new ArrayList<>();
        Logger target = Logger.getLogger(NAME);
        target.setFilter(line -> !lines.add(line.getLevel() + " " + line.getMessage()));
        URL[] withoutProvider = Stream.of(Application.class, FallbackLog.class, LoggerFactory.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (URLClassLoader loader = new URLClassLoader(withoutProvider, ClassLoader.getPlatformClassLoader())) {
            loader.loadClass(Application.class.getName())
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
