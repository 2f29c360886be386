package io.throughline.member.config;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/**
 * Loads the user's jars behind the member's class path. The member's own libraries therefore win over copies in a fat jar, and the class
 * path stays the one for which the launcher has made its class data archive.
 *
 * <p>A fat jar may hold another version of Hazelcast or Throughline, with classes and service hooks that ours lacks. Hazelcast would
 * register those hooks, and the allow-list would admit those classes, so both are hidden. Thread-safe.
 */
final class MemberJarsLoader extends URLClassLoader {

    static {
        registerAsParallelCapable();
    }

    MemberJarsLoader(List<URL> jars) {
        super("member-jars", jars.toArray(URL[]::new), MemberJarsLoader.class.getClassLoader());
        // A search in vain opens every jar now, so that one which is later removed or renamed stays readable.
        findResource("META-INF/no-such-resource");
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith("com.hazelcast.") || name.startsWith("io.throughline.")) {
            throw new ClassNotFoundException(name);
        }
        return super.findClass(name);
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
        return name.startsWith("META-INF/services/com.hazelcast.")
                ? Collections.emptyEnumeration()
                : super.findResources(name);
    }
}
