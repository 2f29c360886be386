package io.throughline.mapstore.internal;

import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.config.matcher.WildcardConfigPatternMatcher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The settings with which a Near Cache keeps the bounds of docs/guides/clients.md#near-caches, and the label by which a client declares them. */
public final class NearCacheRules {

    public static final int TTL_SECONDS = 5;

    private static final String LABEL = "throughline-near-cache:";

    private NearCacheRules() {}

    /** Changes the settings that matter, and returns the same object. */
    public static NearCacheConfig supported(NearCacheConfig settings) {
        if (!endsInTime(settings)) {
            settings.setTimeToLiveSeconds(TTL_SECONDS);
        }
        return settings.setInvalidateOnChange(true).setSerializeKeys(true).setInMemoryFormat(InMemoryFormat.BINARY);
    }

    private static boolean endsInTime(NearCacheConfig settings) {
        return settings.getTimeToLiveSeconds() > 0 && settings.getTimeToLiveSeconds() <= TTL_SECONDS;
    }

    /** Returns a sentence for each setting that is not supported. Each begins with the setting's key. */
    public static List<String> faults(NearCacheConfig settings) {
        List<String> faults = new ArrayList<>();
        if (!endsInTime(settings)) {
            faults.add("time-to-live-seconds is " + settings.getTimeToLiveSeconds() + " and should be 1 to "
                    + TTL_SECONDS + ": only that expires an entry whose invalidation was lost");
        }
        if (!settings.isInvalidateOnChange()) {
            faults.add("invalidate-on-change is false and should be true: the writes of others would stay unseen");
        }
        if (!settings.isSerializeKeys()) {
            faults.add("serialize-keys is false and should be true: an invalidation would miss a key that has been"
                    + " changed or has no equals, such as a byte[]");
        }
        if (settings.getInMemoryFormat() != InMemoryFormat.BINARY) {
            faults.add("in-memory-format is " + settings.getInMemoryFormat()
                    + " and should be BINARY: a caller that changes a value would change what others read");
        }
        return faults;
    }

    /** A member sees a client's labels, but not the settings of its Near Cache. */
    public static String label(String map) {
        return LABEL + (map.equals("default") ? "*" : map); // Hazelcast gives the settings "default" to every map.
    }

    public static boolean isDeclared(Collection<String> labels, String map) {
        WildcardConfigPatternMatcher matcher = new WildcardConfigPatternMatcher();
        return labels.stream()
                .anyMatch(label -> label.startsWith(LABEL) && matcher.matches(label.substring(LABEL.length()), map));
    }
}
