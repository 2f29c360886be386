package io.throughline.mapstore.settings;

import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.ConfigAccessor;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.SerializationConfig;
import io.throughline.mapstore.config.AllowedName;
import java.lang.invoke.SerializedLambda;
import java.util.List;

/**
 * Opens Hazelcast's two deserialization filters for {@code allowed-packages}. A filter that has no allow-list gets none, because that
 * would forbid classes that it allows now.
 */
final class SerializationFilters {

    /** Filters allow {@code io.throughline.}, which would otherwise admit the relocated driver, pool and Jackson too. */
    private static final String BUNDLED_LIBRARIES = "io.throughline.shaded.";

    /** The prefix by which the shipped hazelcast.yaml blocks every class. */
    private static final String EVERY_CLASS = "";

    /**
     * The JDK's value types outside the packages that the shipped hazelcast.yaml allows. {@code java.net.URL} is left out, because its hash
     * code looks up its host.
     */
    private static final String[] VALUE_TYPES = {
        "java.net.Inet4Address",
        "java.net.Inet6Address",
        "java.net.InetAddress",
        "java.net.InetSocketAddress",
        "java.net.URI",
        "java.sql.Date",
        "java.sql.Time",
        "java.sql.Timestamp"
    };

    private SerializationFilters() {}

    static void complete(Config hazelcast, List<String> packages) {
        SerializationConfig serialization = hazelcast.getSerializationConfig();
        JavaSerializationFilterConfig java = serialization.getJavaSerializationFilterConfig();
        if (java != null) {
            java.getBlacklist().addPrefixes(BUNDLED_LIBRARIES);
        }
        if (packages.isEmpty()) {
            return;
        }
        List<AllowedName> names = packages.stream().map(AllowedName::new).toList();
        if (java != null) {
            openJavaFilter(java, names);
        }
        try {
            // Compact can create any class, serializable or not, which is more than those libraries need.
            Compact.open(
                    serialization,
                    names.stream().filter(name -> !name.isForeign()).toList());
        } catch (NoSuchMethodError noSuchFilter) {
            // Hazelcast 5.6.0 does not filter zero-config Compact, so there is nothing to open.
        }
    }

    /** The packages that Java serialization refuses in spite of the setting: all on a stock member, or those on the blacklist. */
    static List<String> stillRefused(Config hazelcast, List<String> packages) {
        JavaSerializationFilterConfig java = hazelcast.getSerializationConfig().getJavaSerializationFilterConfig();
        if (java == null) {
            return List.of();
        }
        return packages.stream()
                .filter(name -> refuses(java, new AllowedName(name).isClass() ? name : name + "."))
                .toList();
    }

    private static boolean refuses(JavaSerializationFilterConfig java, String name) {
        return java.getBlacklist().isListed(name)
                || (hasAllowList(java) && !java.getWhitelist().isListed(name));
    }

    private static ClassFilter allow(ClassFilter whitelist, List<AllowedName> names) {
        for (AllowedName allowed : names) {
            // A package may have a capital letter, against the convention.
            whitelist.addPrefixes(allowed.name() + ".");
            if (allowed.isClass()) {
                whitelist.addClasses(allowed.name()).addPrefixes(allowed.name() + "$");
            }
        }
        return whitelist;
    }

    /** The same rule as in Hazelcast's SerializationClassNameFilter. */
    private static boolean hasAllowList(JavaSerializationFilterConfig java) {
        return !java.isDefaultsDisabled() || !java.getWhitelist().isEmpty();
    }

    private static void openJavaFilter(JavaSerializationFilterConfig filter, List<AllowedName> names) {
        if (hasAllowList(filter)) {
            allow(filter.getWhitelist(), names).addClasses(VALUE_TYPES);
        }
        if (!filter.getBlacklist().getClasses().contains(SerializedLambda.class.getName())) {
            filter.setBlacklist(new ExceptLambdas(filter.getBlacklist()));
        }
    }

    /** The filter of zero-config Compact. It has a class of its own because {@link HazelcastLinks} exempts it. */
    private static final class Compact {

        private Compact() {}

        /** Hazelcast's ReflectiveClassFilter lets the blacklist win, and tells an absent allow-list from an empty one. */
        static void open(SerializationConfig serialization, List<AllowedName> names) {
            JavaSerializationFilterConfig filter =
                    serialization.getCompactSerializationConfig().getZeroConfigFilter();
            // An empty allow-list would allow every class.
            if (filter == null || names.isEmpty()) {
                return;
            }
            ClassFilter blocked = filter.getBlacklist();
            ClassFilter allowed = ConfigAccessor.getWhitelistOrNull(filter);
            if (blocked.getPrefixes().contains(EVERY_CLASS)) {
                blocked.setPrefixes(blocked.getPrefixes().stream()
                        .filter(prefix -> !prefix.equals(EVERY_CLASS))
                        .toList());
                filter.setWhitelist(allow(new ClassFilter(), names));
            } else if (allowed != null && (!allowed.isEmpty() || filter.isDefaultsDisabled())) {
                allow(allowed, names);
            }
        }
    }

    /**
     * Every lambda travels as a {@link SerializedLambda}, whose package the shipped hazelcast.yaml blocks. It names the class in which the
     * lambda was written. That class passes the filter like any other, and can create only its own lambdas.
     */
    private static final class ExceptLambdas extends ClassFilter {

        ExceptLambdas(ClassFilter blacklist) {
            super(blacklist);
        }

        @Override
        public boolean isListed(String className) {
            return !className.equals(SerializedLambda.class.getName()) && super.isListed(className);
        }
    }
}
