package io.throughline.mapstore.config;

import java.util.List;
import java.util.Optional;

/**
 * Reads {@code allowed-packages}. Any client can make a member create objects of the classes in these packages, so a name is refused if
 * it clearly covers more than the user's own code.
 */
final class AllowedPackagesReader {

    private static final String KEY = "allowed-packages";

    private static final Form PACKAGE = Form.of(
            "(?!.*\\.(\\.|$))(?!.*\\.\\d)[\\p{L}_][\\p{L}\\d_.]*",
            "a package name without wildcards, such as com.example.orders, which includes its subpackages");

    /** Names under which many unrelated authors publish. Two letters are a country's domain. */
    private static final Form SHARED = Form.of(
            "([a-z]{2}|com|org|net|edu|gov|dev|info)(\\.(github|gitlab))?|[a-z]{2}\\.(co|com|org|ac)",
            "a name that many authors share");

    /** The JDK, the member's own libraries, and libraries whose classes are used in published deserialization attacks. */
    private static final List<String> FOREIGN = List.of(
            "java",
            "javax",
            "jakarta",
            "jdk",
            "sun",
            "com.sun",
            "com.hazelcast",
            "io.throughline",
            "ch.qos.logback",
            "com.fasterxml",
            "com.zaxxer",
            "io.micrometer",
            "io.prometheus",
            "org.postgresql",
            "org.slf4j",
            "org.snakeyaml",
            "org.yaml",
            "bsh",
            "clojure",
            "com.mchange",
            "groovy",
            "org.apache",
            "org.codehaus",
            "org.hibernate",
            "org.jboss",
            "org.mozilla",
            "org.python",
            "org.springframework",
            "scala");

    private AllowedPackagesReader() {}

    static List<String> read(Section root) {
        if (!root.has(KEY)) {
            return List.of();
        }
        List<Section.Item> items = root.items(KEY, "write a list such as [com.example.orders], or leave the key out");
        items.forEach(item -> objection(item.text()).ifPresent(item::problem));
        return items.stream().map(Section.Item::text).distinct().toList();
    }

    private static Optional<String> objection(String name) {
        return PACKAGE.objection(name)
                .or(() -> excess(name)
                        .map(excess -> "is \"" + name + "\", which covers " + excess
                                + ". A client could use such classes to run code on the members. Name only your own"
                                + " packages, such as com.example.orders"));
    }

    private static Optional<String> excess(String name) {
        if (SHARED.allows(name)) {
            return Optional.of("the libraries of many authors");
        }
        return FOREIGN.stream()
                .filter(foreign -> includes(foreign, name) || includes(name, foreign))
                .findFirst()
                .map(foreign -> "classes of " + foreign);
    }

    private static boolean includes(String outer, String inner) {
        return (inner + ".").startsWith(outer + ".");
    }
}
