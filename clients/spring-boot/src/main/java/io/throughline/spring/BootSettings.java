package io.throughline.spring;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.ClientConfigRecognizer;
import com.hazelcast.client.config.XmlClientConfigBuilder;
import com.hazelcast.client.config.YamlClientConfigBuilder;
import com.hazelcast.config.Config;
import com.hazelcast.config.ConfigStream;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.ManagedContext;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.core.io.Resource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the Hazelcast settings that Spring Boot would use without the starter. Boot's own beans for that are absent, because they back off
 * together with its instance. Classes are looked up by name, since they are optional and Boot 4 has moved them.
 */
record BootSettings(ApplicationContext application, ThroughlineProperties properties) {

    private static final String LOCATION = "spring.hazelcast.config";

    private interface Reader<T> {
        T read(Resource file, InputStream content) throws IOException;
    }

    Config ofMember() {
        Config config = named((file, content) -> Config.loadFromStream(content).setConfigurationUrl(file.getURL()))
                .orElseGet(() ->
                        hasUsual("hazelcast") ? Config.load() : HazelcastFile.ofMember(properties.hazelcastSettings()));
        config.setClassLoader(application.getClassLoader());
        config.getProperties().putIfAbsent("hazelcast.logging.type", "slf4j");
        present("com.hazelcast.spring.context.SpringManagedContext").forEach(type -> {
            Object managed = BeanUtils.instantiateClass(type);
            ((ApplicationContextAware) managed).setApplicationContext(application);
            config.setManagedContext((ManagedContext) managed);
        });
        present(
                        "org.springframework.boot.autoconfigure.hazelcast.HazelcastConfigCustomizer",
                        "org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer")
                .forEach(type -> {
                    Method customize = ClassUtils.getMethod(type, "customize", Config.class);
                    application
                            .getBeanProvider(type)
                            .orderedStream()
                            .forEach(bean -> ReflectionUtils.invokeMethod(customize, bean, config));
                });
        return config;
    }

    ClientConfig ofClient() {
        ClientConfig config = named(BootSettings::readClient)
                .orElseGet(() -> hasUsual("hazelcast-client") ? ClientConfig.load() : clientOfGrid());
        return config.setClassLoader(application.getClassLoader());
    }

    /** Hazelcast would read a member's YAML as a client with all defaults, which then looks for a cluster for ever. */
    private static ClientConfig readClient(Resource file, InputStream content) throws IOException {
        boolean ofClient;
        try {
            ofClient = new ClientConfigRecognizer()
                    .isRecognized(new ConfigStream(content, Math.toIntExact(file.contentLength()) + 1));
        } catch (Exception e) {
            throw new IOException(e);
        }
        if (!ofClient) {
            throw new IOException(
                    "its root is not hazelcast-client. If it is a member's file, set throughline.mode to member");
        }
        return String.valueOf(file.getFilename()).matches(".*\\.ya?ml")
                ? new YamlClientConfigBuilder(file.getURL()).build()
                : new XmlClientConfigBuilder(file.getURL()).build();
    }

    private ClientConfig clientOfGrid() {
        boolean wasMember = hasUsual("hazelcast") || application.getBeanNamesForType(Config.class).length > 0;
        if (wasMember && !application.getEnvironment().containsProperty("throughline.mode")) {
            throw new StartRefusedException(
                    "This application has the settings of a Hazelcast member, which a client would ignore. Set"
                            + " throughline.mode to member, or to client if you want that.");
        }
        return HazelcastFile.ofClient(properties.hazelcastSettings());
    }

    private <T> Optional<T> named(Reader<T> reader) {
        String location = application.getEnvironment().getProperty(LOCATION, "");
        if (location.isEmpty() || properties.hazelcastFile() != null) {
            return Optional.empty();
        }
        Resource file = application.getResource(location);
        try (InputStream content = file.getInputStream()) {
            return Optional.of(reader.read(file, content));
        } catch (HazelcastException | IllegalArgumentException | IOException e) {
            throw new GridConfigException(
                    LOCATION + " names " + location + ", which cannot be used with throughline.mode "
                            + properties.mode() + ": " + HazelcastFile.messages(e),
                    e);
        }
    }

    /** Whether Hazelcast would find a file of this name by itself. */
    private boolean hasUsual(String name) {
        return properties.hazelcastFile() == null
                && (System.getProperty(name.replace('-', '.') + ".config") != null
                        || Stream.of(".xml", ".yaml", ".yml")
                                .flatMap(ending -> Stream.of("file:./" + name + ending, "classpath:/" + name + ending))
                                .anyMatch(
                                        place -> application.getResource(place).exists()));
    }

    private Stream<Class<?>> present(String... names) {
        ClassLoader loader = application.getClassLoader();
        return Stream.of(names)
                .filter(name -> ClassUtils.isPresent(name, loader))
                .map(name -> ClassUtils.resolveClassName(name, loader));
    }
}
