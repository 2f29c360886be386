package io.throughline.mapstore.settings;

import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.ConfigAccessor;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.SerializationConfig;
import java.lang.invoke.SerializedLambda;
import java.util.List;

/**
 * Opens Hazelcast's two deserialization filters for {@code allowed-packages}. A filter that has no allow-list gets none, because that
 * would forbid classes that it allows now.
 */
final class SerializationFilters {

    /** The prefix by which the shipped hazelcast.yaml blocks every class. */
    private static final String EVERY_CLASS = "";

    private SerializationFilters() {}

    static void complete(Config hazelcast, List<String> packages) {
        String[] prefixes = packages.stream().map(name -> name + ".").toArray(String[]::new);
        if (prefixes.length == 0) {
            return;
        }
        SerializationConfig serialization = hazelcast.getSerializationConfig();
        JavaSerializationFilterConfig java = serialization.getJavaSerializationFilterConfig();
        if (java != null) {
            openJavaFilter(java, prefixes);
        }
        try {
            Compact.open(serialization, prefixes);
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
                .filter(name -> java.getBlacklist().isListed(name + ".")
                        || (hasAllowList(java) && !java.getWhitelist().isListed(name + ".")))
                .toList();
    }

    /** The same rule as in Hazelcast's SerializationClassNameFilter. */
    private static boolean hasAllowList(JavaSerializationFilterConfig java) {
        return !java.isDefaultsDisabled() || !java.getWhitelist().isEmpty();
    }

    private static void openJavaFilter(JavaSerializationFilterConfig filter, String[] prefixes) {
        if (hasAllowList(filter)) {
            filter.getWhitelist().addPrefixes(prefixes);
        }
        if (!filter.getBlacklist().getClasses().contains(SerializedLambda.class.getName())) {
            filter.setBlacklist(new ExceptLambdas(filter.getBlacklist()));
        }
    }

    /** The filter of zero-config Compact. It has a class of its own because {@link HazelcastLinks} exempts it. */
    private static final class Compact {

        private Compact() {}

        /** Hazelcast's ReflectiveClassFilter lets the blacklist win, and tells an absent allow-list from an empty one. */
        static void open(SerializationConfig serialization, String[] prefixes) {
            JavaSerializationFilterConfig filter =
                    serialization.getCompactSerializationConfig().getZeroConfigFilter();
            if (filter == null) {
                return;
            }
            ClassFilter blocked = filter.getBlacklist();
            ClassFilter allowed = ConfigAccessor.getWhitelistOrNull(filter);
            if (blocked.getPrefixes().contains(EVERY_CLASS)) {
                blocked.setPrefixes(blocked.getPrefixes().stream()
                        .filter(prefix -> !prefix.equals(EVERY_CLASS))
                        .toList());
                filter.setWhitelist(new ClassFilter().addPrefixes(prefixes));
            } else if (allowed != null && (!allowed.isEmpty() || filter.isDefaultsDisabled())) {
                allowed.addPrefixes(prefixes);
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
