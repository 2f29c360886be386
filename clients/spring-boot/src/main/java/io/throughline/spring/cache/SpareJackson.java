package io.throughline.spring.cache;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.springframework.util.ClassUtils;

/**
 * Gives the caches the parts of Jackson 2 that the application lacks, without showing them to the application. Thread-safe.
 *
 * <p>The starter cannot depend on Jackson, because Spring switches features on for what it finds on the class path. It cannot use a
 * relocated copy either, which would ignore the annotations, modules and {@code JsonNode}s of the application's results. So Jackson's jars
 * are resources of the starter, and this loader takes a class from them only if the application has none of that name. It also defines
 * this package a second time, since a class sees only what its own loader finds. The two sides meet at {@link GridCaches}.
 */
final class SpareJackson extends ClassLoader {

    private static final ClassLoader APPLICATION = SpareJackson.class.getClassLoader();

    private static final List<String> JARS =
            List.of("annotations", "core", "databind", "datatype-jdk8", "datatype-jsr310");

    private static final List<String> NEEDED = List.of(
            "com.fasterxml.jackson.databind.ObjectMapper",
            "com.fasterxml.jackson.datatype.jdk8.Jdk8Module",
            "com.fasterxml.jackson.datatype.jsr310.JavaTimeModule");

    /** The files of the jars, by their paths. Java cannot open a jar inside a jar except from its beginning. */
    private final Map<String, byte[]> files = new HashMap<>();

    private SpareJackson() throws IOException {
        super("throughline-caches", APPLICATION);
        for (String jar : JARS) {
            try (ZipInputStream zip = new ZipInputStream(open("META-INF/throughline/jackson-" + jar + ".jar"))) {
                for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                    files.put(entry.getName(), zip.readAllBytes());
                }
            }
        }
    }

    /** Returns the loader in which this package has a whole Jackson. */
    static ClassLoader ifNeeded() {
        try {
            return NEEDED.stream().allMatch(name -> ClassUtils.isPresent(name, APPLICATION))
                    ? APPLICATION
                    : new SpareJackson();
        } catch (IOException e) {
            throw new UncheckedIOException("The starter's jar is damaged", e);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!ClassUtils.getPackageName(name).equals(getClass().getPackageName())
                || name.equals(GridCaches.class.getName())) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream file = open(pathOf(name))) {
            return define(name, file.readAllBytes());
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Java calls this after the application's loader has found nothing. */
    @Override
    protected synchronized Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] file = files.remove(pathOf(name));
        if (file == null) {
            throw new ClassNotFoundException(name);
        }
        return define(name, file);
    }

    private Class<?> define(String name, byte[] file) {
        return defineClass(name, file, 0, file.length);
    }

    private static String pathOf(String name) {
        return name.replace('.', '/') + ".class";
    }

    private static InputStream open(String path) throws IOException {
        InputStream resource = APPLICATION.getResourceAsStream(path);
        if (resource == null) {
            throw new FileNotFoundException(path);
        }
        return resource;
    }
}
