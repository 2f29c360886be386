package io.throughline.mapstore.config;

import io.throughline.mapstore.config.text.Form;
import java.util.List;
import java.util.Optional;

/**
 * An entry of {@code allowed-packages}: a package with its subpackages, or a class with its nested classes. Any client can make a member
 * create objects of these classes, so a name is refused if it clearly covers more than an application's data.
 */
public record AllowedName(String name) {

    /** Names under which many unrelated authors publish. Two letters are a country's domain. */
    private static final Form SHARED = Form.of(
            "([a-z]{2}|com|org|net|edu|gov|dev|info)(\\.(github|gitlab))?|[a-z]{2}\\.(co|com|org|ac)",
            "a name that many authors share");

    /** Packages whose objects call methods by name, load code or open connections. Not even a single class is accepted. */
    private static final List<String> DANGEROUS = List.of(
            "bsh",
            "com.mchange",
            "com.sun",
            "com.zaxxer",
            "io.throughline.shaded",
            "java.lang.invoke",
            "java.lang.reflect",
            "java.rmi",
            "javax.management",
            "javax.naming",
            "jdk",
            "org.apache.commons.beanutils",
            "org.apache.commons.collections.functors",
            "org.apache.commons.collections4.functors",
            "org.apache.xalan",
            "org.mozilla",
            "org.python",
            "org.springframework.aop",
            "org.springframework.beans",
            "org.springframework.transaction",
            "sun");

    /** The JDK, the member's own libraries, and libraries of which some classes are used in published deserialization attacks. */
    private static final List<String> FOREIGN = List.of(
            "java",
            "javax",
            "jakarta",
            "com.hazelcast",
            "io.throughline",
            "ch.qos.logback",
            "com.fasterxml",
            "io.micrometer",
            "io.prometheus",
            "org.postgresql",
            "org.slf4j",
            "org.snakeyaml",
            "org.yaml",
            "clojure",
            "groovy",
            "org.apache",
            "org.codehaus",
            "org.hibernate",
            "org.jboss",
            "org.springframework",
            "scala");

    /** The parts of those libraries that hold sessions, logins and cache entries. */
    private static final List<String> LIBRARY_DATA = List.of(
            "com.hazelcast.hibernate",
            "com.hazelcast.spring",
            "com.hazelcast.web",
            "org.apache.ibatis.cache",
            "org.hibernate.cache",
            "org.springframework.security",
            "org.springframework.session");

    /** By Java's convention, only a class's name begins with a capital letter. */
    public boolean isClass() {
        return Character.isUpperCase(name.charAt(name.lastIndexOf('.') + 1));
    }

    /** Whether the name belongs to the JDK or to a well-known library. */
    public boolean isForeign() {
        return overlapWith(FOREIGN).isPresent();
    }

    /** Says what the name covers that it must not, or returns nothing if it is acceptable. */
    public Optional<String> excess() {
        if (SHARED.allows(name)) {
            return Optional.of("the libraries of many authors");
        }
        boolean narrow = isClass() || LIBRARY_DATA.stream().anyMatch(part -> includes(part, name));
        return overlapWith(DANGEROUS)
                .or(() -> narrow ? Optional.empty() : overlapWith(FOREIGN))
                .map(covered -> "classes of " + covered);
    }

    private Optional<String> overlapWith(List<String> packages) {
        return packages.stream()
                .filter(other -> includes(other, name) || includes(name, other))
                .findFirst();
    }

    private static boolean includes(String outer, String inner) {
        return (inner + ".").startsWith(outer + ".");
    }
}
