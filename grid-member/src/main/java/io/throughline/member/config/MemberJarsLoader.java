package io.throughline.member.config;

import com.hazelcast.core.Hazelcast;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Loads the user's jars behind the member's class path. The member's own libraries therefore win over copies in a fat jar, and the class
 * path stays the one for which the launcher has made its class data archive.
 *
 * <p>A fat jar may hold another version of Hazelcast or Throughline, with classes and service hooks that ours lacks. Hazelcast would
 * register those hooks, and the allow-list would admit those classes, so both are hidden. Add-ons have packages of their own, such as
 * {@code com.hazelcast.web}, and stay visible with their hooks. Thread-safe.
 */
final class MemberJarsLoader extends URLClassLoader {

    /** Earlier versions of Hazelcast kept their copies of other libraries under com.hazelcast.com and com.hazelcast.org. */
    private static final Set<String> FORMER_PACKAGES = Set.of("com", "org");

    static final String SERVICES = "META-INF/services/";

    static {
        registerAsParallelCapable();
    }

    private final Set<String> withheld = ConcurrentHashMap.newKeySet();

    MemberJarsLoader(List<URL> jars) {
        super("member-jars", jars.toArray(URL[]::new), MemberJarsLoader.class.getClassLoader());
        // A search in vain opens every jar now, so that one which is later removed or renamed stays readable.
        findResource("META-INF/no-such-resource");
    }

    /** Whether the class is in a package of Throughline or of Hazelcast itself. */
    static boolean hides(String className) {
        if (!className.startsWith("com.hazelcast.")) {
            return className.startsWith("io.throughline.");
        }
        String subpackage = className.split("\\.", -1)[2];
        return FORMER_PACKAGES.contains(subpackage)
                || Hazelcast.class.getResource("/com/hazelcast/" + subpackage + "/") != null;
    }

    /** Takes a class out of the jars' files for a service. */
    void withhold(String service, String className) {
        withheld.add(SERVICES + service + " " + className);
    }

    /** Returns the name in a line of a service file, which is empty if the line has none. */
    static String classIn(String line) {
        return line.replaceFirst("#.*", "").strip();
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (hides(name)) {
            throw new ClassNotFoundException(name);
        }
        return super.findClass(name);
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        if (!name.startsWith(SERVICES)) {
            return super.findResources(name);
        }
        Predicate<String> hidden = hook -> hides(hook) || withheld.contains(name + " " + hook);
        List<URL> files = new ArrayList<>();
        for (URL file : Collections.list(super.findResources(name))) {
            files.add(URL.of(URI.create(file.toExternalForm()), new VisibleServices(file, hidden)));
        }
        return Collections.enumeration(files);
    }

    /** Reads a service file without its hidden classes. A fat jar merges the lines of Hazelcast and of its add-ons into one file. */
    private static final class VisibleServices extends URLStreamHandler {

        private final URL file;
        private final Predicate<String> hidden;

        VisibleServices(URL file, Predicate<String> hidden) {
            this.file = file;
            this.hidden = hidden;
        }

        @Override
        protected URLConnection openConnection(URL url) {
            return new URLConnection(url) {
                @Override
                public void connect() {}

                @Override
                public InputStream getInputStream() throws IOException {
                    return new ByteArrayInputStream(visibleLines().getBytes(StandardCharsets.UTF_8));
                }
            };
        }

        private String visibleLines() throws IOException {
            try (InputStream content = file.openStream()) {
                return new String(content.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> !hidden.test(classIn(line)))
                        .collect(Collectors.joining("\n"));
            }
        }
    }
}
