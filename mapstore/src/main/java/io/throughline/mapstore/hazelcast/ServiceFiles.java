package io.throughline.mapstore.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.internal.serialization.DataSerializerHook;
import com.hazelcast.internal.util.ServiceLoader;
import com.hazelcast.map.impl.MapDataSerializerHook;
import com.hazelcast.nio.serialization.SerializerHook;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.attempt.AttemptHook;
import io.throughline.mapstore.hazelcast.shared.PlainOperations;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Gives a member the service files that a fat jar has lost. Three of ours have the same names as Hazelcast's, and by default a build tool
 * keeps only one file of each name. This class loader offers merged copies, and leaves everything else to the application's loader.
 * Hazelcast skips a class that is named twice, and a class of its own that its version lacks.
 *
 * <p>Our real service files cannot name Hazelcast's classes, because Java's module path refuses such a jar. Thread-safe.
 */
public final class ServiceFiles extends ClassLoader {

    private static final String FOLDER = "META-INF/services/";

    static {
        registerAsParallelCapable();
    }

    private ServiceFiles(ClassLoader parent) {
        super(parent);
    }

    /** Changes the configuration only if a file was lost. */
    static void restore(Config config) {
        if (!areComplete(config)) {
            config.setClassLoader(new ServiceFiles(loaderOf(config)));
            require(config);
        }
    }

    /** @throws StartRefusedException if a member with this configuration could not read what other members and clients send */
    public static void require(Config config) {
        if (!areComplete(config)) {
            throw new StartRefusedException("Some of Hazelcast's or Throughline's files in META-INF/services are"
                    + " missing, so this member could not read what others send. Merge those files when you build a"
                    + " fat jar: use ServicesResourceTransformer with maven-shade-plugin, or mergeServiceFiles() with"
                    + " Gradle's Shadow plugin");
        }
    }

    private static boolean areComplete(Config config) {
        ClassLoader loader = loaderOf(config);
        Set<Class<?>> hooks = new HashSet<>();
        ServiceLoader.classIterator(DataSerializerHook.class, "com.hazelcast.DataSerializerHook", loader)
                .forEachRemaining(hooks::add);
        ServiceLoader.classIterator(SerializerHook.class, "com.hazelcast.SerializerHook", loader)
                .forEachRemaining(hooks::add);
        return hooks.contains(MapDataSerializerHook.class)
                && hooks.contains(PlainOperations.class)
                && hooks.contains(AttemptHook.class);
    }

    private static ClassLoader loaderOf(Config config) {
        return Objects.requireNonNullElse(config.getClassLoader(), ServiceFiles.class.getClassLoader());
    }

    /** The loader of the application's configuration may not know our classes. */
    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        return ServiceFiles.class.getClassLoader().loadClass(name);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        URL copy = name.startsWith(FOLDER)
                ? ServiceFiles.class.getResource(name.substring(FOLDER.length()) + ".txt")
                : null;
        return Collections.enumeration(copy == null ? List.of() : List.of(copy));
    }
}
