package io.throughline.mapstore.feature.caches;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.throughline.mapstore.internal.Serialized;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A library that keeps a cache in a map. It is known by its packages, because a member need not have its classes. */
enum CacheLibrary {
    SPRING("Spring", "com.hazelcast.spring.cache.", "org.springframework.cache."),
    HIBERNATE("Hibernate", "com.hazelcast.hibernate.", "org.hibernate.cache."),
    MYBATIS("MyBatis", "org.mybatis.caches.", "org.apache.ibatis.cache.");

    private static final List<CacheLibrary> ALL = List.of(values());

    /** Hazelcast's type of Java serialization. The stream's header, two tags and the name's length come before the class's name. */
    private static final int JAVA_TYPE = -100;

    private static final int JAVA_NAME_OFFSET = Serialized.PAYLOAD_OFFSET + 8;

    final String title;
    private final String adapterPackage;

    @SuppressWarnings("ImmutableEnumChecker") // Nothing writes to the array.
    private final byte[] keyPackage;

    /**
     * @param adapterPackage has the class that calls the map
     * @param keyPackage has the library's own keys and wrappers of values
     */
    CacheLibrary(String title, String adapterPackage, String keyPackage) {
        this.title = title;
        this.adapterPackage = adapterPackage;
        this.keyPackage = keyPackage.getBytes(US_ASCII);
    }

    /** Returns the library that is calling a map on this thread. Only the direct caller counts, as a cached method may use other maps. */
    static Optional<CacheLibrary> ofCaller() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .filter(name ->
                                !name.startsWith("io.throughline.mapstore.") && !name.startsWith("com.hazelcast.map."))
                        .findFirst())
                .flatMap(caller -> ALL.stream()
                        .filter(library -> caller.startsWith(library.adapterPackage))
                        .findFirst());
    }

    /** Returns the library whose class a key or a value has. It is quick enough for every write. */
    static @Nullable CacheLibrary ofObject(Object object) {
        if (object instanceof Serialized serialized && serialized.type() == JAVA_TYPE) {
            byte[] bytes = serialized.bytes();
            for (CacheLibrary library : ALL) {
                byte[] name = library.keyPackage;
                int end = JAVA_NAME_OFFSET + name.length;
                if (end <= bytes.length && Arrays.equals(bytes, JAVA_NAME_OFFSET, end, name, 0, name.length)) {
                    return library;
                }
            }
        }
        return null;
    }
}
