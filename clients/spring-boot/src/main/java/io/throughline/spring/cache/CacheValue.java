package io.throughline.spring.cache;

import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.mapstore.config.ValueFormat;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.support.SimpleValueWrapper;

/** Converts between results and the values of one cache's map, and warns once for each caller where it cannot. Thread-safe. */
final class CacheValue {

    private static final Logger LOG = LoggerFactory.getLogger(CacheValue.class);

    private final String cache;
    private final ValueFormat format;
    private final JsonRows rows = new JsonRows();
    private final Set<Caller> warnedOfResult = ConcurrentHashMap.newKeySet();
    private final Set<Caller> warnedOfRow = ConcurrentHashMap.newKeySet();

    CacheValue(String cache, ValueFormat format) {
        this.cache = cache;
        this.format = format;
    }

    /** Returns the value to store, or nothing if the result would not come back the same. */
    Optional<Object> stored(@Nullable Object result, Caller caller) {
        return switch (format) {
            case JSON -> json(result, caller);
            case TEXT -> Optional.of(same(result, String.class));
            case BINARY -> Optional.of(same(result, byte[].class));
        };
    }

    private Object same(@Nullable Object result, Class<?> only) {
        if (only.isInstance(result)) {
            return result;
        }
        String which = "value-format " + (format == ValueFormat.TEXT ? "text" : "binary");
        throw new IllegalArgumentException("cache '" + cache + "': "
                + (result == null
                        ? "a null result has no value in a map of " + which
                                + ". Leave it out with unless = \"#result == null\", or"
                        : "a map of " + which + " keeps " + only.getSimpleName() + ", and the result is a "
                                + result.getClass().getName() + ". To keep it,")
                + " use a map of value-format json.");
    }

    private Optional<Object> json(@Nullable Object result, Caller caller) {
        if (!caller.type().hasRawClass(HazelcastJsonValue.class)) {
            try {
                return Optional.of(new HazelcastJsonValue(rows.write(result, caller.type())));
            } catch (NotCacheableException e) {
                warnOfResult(result, caller, String.valueOf(e.getMessage()));
            }
        } else if (result == null) {
            warnOfResult(null, caller, "null comes back as a HazelcastJsonValue with the text 'null'");
        } else {
            return Optional.of(result);
        }
        return Optional.empty();
    }

    private void warnOfResult(@Nullable Object result, Caller caller, String reason) {
        if (warnedOfResult.add(caller)) {
            LOG.warn(
                    "cache '{}': a result of {} ({}) is not cached, because it would not come back the same: {}. Such a result is"
                            + " computed again at every call. Return a record, or another class whose whole state Jackson writes"
                            + " and reads. This warning is logged once.",
                    cache,
                    caller.name(),
                    result == null ? null : result.getClass().getName(),
                    reason);
        }
    }

    /** Returns null, which Spring takes for a miss, if there is no value or the caller cannot use it. */
    @Nullable
    ValueWrapper found(@Nullable Object stored, Caller caller) {
        if (stored == null) {
            return null;
        }
        if (!(stored instanceof HazelcastJsonValue json) || caller.type().hasRawClass(HazelcastJsonValue.class)) {
            return new SimpleValueWrapper(stored);
        }
        try {
            return new SimpleValueWrapper(rows.read(json.getValue(), caller.type()));
        } catch (IOException | RuntimeException unreadable) {
            // A direct call has asked for the wrong type, and has no method that could replace the row.
            if (caller.isDirect() && !(unreadable instanceof InvalidTypeIdException)) {
                throw new IllegalArgumentException(
                        "cache '" + cache + "': a row cannot be read as "
                                + caller.type().toCanonical() + ". Ask for the class that was put under this key. "
                                + JsonRows.reason(unreadable),
                        unreadable);
            }
            if (warnedOfRow.add(caller)) {
                LOG.warn(
                        "cache '{}': {} cannot read a row as {}: {}. Such a row counts as a miss, and the next result replaces"
                                + " it. Make sure that methods with different kinds of result do not share keys. This warning is"
                                + " logged once.",
                        cache,
                        caller.name(),
                        caller.type().toCanonical(),
                        JsonRows.reason(unreadable));
            }
            return null;
        }
    }
}
