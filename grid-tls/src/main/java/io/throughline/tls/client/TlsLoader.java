package io.throughline.tls.client;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.impl.ClientExtension;
import com.hazelcast.client.impl.clientside.DefaultClientExtension;
import com.hazelcast.config.InvalidConfigurationException;
import com.hazelcast.internal.util.ServiceLoader;
import io.throughline.tls.pem.TlsFiles;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Shows {@link TlsExtension} to one client. Hazelcast takes the first extension that a service file names. Such a file in our jar would
 * reach every client of the JVM, and could displace Enterprise's extension along with its TLS. Only this class loader has the file, and
 * it leaves everything else to the application's loader. Thread-safe.
 */
public final class TlsLoader extends ClassLoader {

    private static final String SERVICE = ClientExtension.class.getName();

    static {
        registerAsParallelCapable();
    }

    private final TlsFiles files;

    /** Whether the application has a subclass of the extension, which this loader must not displace. */
    private final boolean extended;

    private TlsLoader(ClassLoader parent, TlsFiles files) {
        super(parent);
        this.files = files;
        this.extended = extensionsOf(parent).stream().anyMatch(type -> type.getSuperclass() == TlsExtension.class);
    }

    public static void putInto(ClientConfig config, TlsFiles files) {
        ClassLoader parent =
                config.getClassLoader() instanceof TlsLoader earlier ? earlier.getParent() : config.getClassLoader();
        if (parent == null) {
            parent = Objects.requireNonNullElse(
                    Thread.currentThread().getContextClassLoader(), TlsLoader.class.getClassLoader());
        }
        config.setClassLoader(new TlsLoader(parent, files));
    }

    /** @throws InvalidConfigurationException unless a client with this class loader is certain to use {@link TlsExtension} */
    static TlsLoader require(@Nullable ClassLoader ofClient) {
        if (!(ofClient instanceof TlsLoader loader)) {
            throw refusal("the class loader of its ClientConfig was replaced. Call GridTls after setClassLoader");
        }
        Set<Class<?>> extensions = extensionsOf(loader);
        extensions.remove(DefaultClientExtension.class);
        if (!extensions.removeIf(TlsExtension.class::isAssignableFrom)) {
            throw refusal(
                    "Hazelcast does not find its extension. Package grid-tls with its resources, and do not relocate it");
        }
        if (!extensions.isEmpty()) {
            throw refusal("the class path has another extension, "
                    + extensions.iterator().next().getName()
                    + ". Use the client of Hazelcast's community edition without other extensions");
        }
        return loader;
    }

    private static Set<Class<?>> extensionsOf(ClassLoader loader) {
        Set<Class<?>> extensions = new HashSet<>();
        try {
            ServiceLoader.classIterator(ClientExtension.class, SERVICE, loader).forEachRemaining(extensions::add);
        } catch (Exception e) {
            throw refusal("its extensions cannot be listed: " + e);
        }
        return extensions;
    }

    private static InvalidConfigurationException refusal(String cause) {
        return new InvalidConfigurationException(
                "GridTls cannot give this client TLS, because " + cause + ". Nothing was sent.");
    }

    TlsFiles files() {
        return files;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.equals(TlsExtension.class.getName()) ? TlsExtension.class : super.loadClass(name, resolve);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        URL file = name.equals("META-INF/services/" + SERVICE) ? TlsLoader.class.getResource("extension.txt") : null;
        return Collections.enumeration(file == null || extended ? List.of() : List.of(file));
    }
}
