package io.throughline.spring;

import io.throughline.mapstore.StartRefusedException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Refuses a Spring Boot that is too old, before it reads the starter's configuration. Every version of Boot runs an initializer. */
final class BootVersion implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    @Override
    public void initialize(ConfigurableApplicationContext application) {
        check(SpringBootVersion.getVersion());
    }

    /** @param version null if Boot's jar was repackaged */
    static void check(@Nullable String version) {
        if (version != null && version.matches("([12]|3\\.[0-3])\\..*|3\\.4\\.[0-3](-.*)?")) {
            throw new StartRefusedException(
                    "This application has Spring Boot " + version
                            + ", and Throughline's starter needs 3.4.4 or newer, because older ones cannot read classes of Java 25."
                            + " Upgrade Spring Boot, or replace the starter with one of the Java libraries in docs/start/install.md.");
        }
    }
}
