package io.throughline.spring.cache;

import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import io.throughline.mapstore.config.ValueFormat;
import io.throughline.mapstore.row.ValueType;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.support.SimpleValueWrapper;
import org.springframework.util.ClassUtils;

/** Converts between results and the values of one cache's map, and warns once for each caller where it cannot. Thread-safe. */
final class CacheValue {

    private static final Logger LOG = LoggerFactory.getLogger(CacheValue.class);

    /** Stands for null in the format {@code any}. Every Java client can read it, and Spring caches only an Optional's content. */
    private static final Optional<Object> NULL = Optional.empty();

    private final String cache;
    private final ValueFormat format;
    private final ValueType type;
    private final SerializedCopies copies;
    private final JsonRows rows = new JsonRows();
    private final Set<Caller> warnedOfResult = ConcurrentHashMap.newKeySet();
    private final Set<Caller> warnedOfRow = ConcurrentHashMap.newKeySet();

    CacheValue(String cache, ValueFormat format, SerializedCopies copies) {
        this.cache = cache;
        this.format = format;
        this.type = ValueType.of(format);
        this.copies = copies;
    }

    /** Returns the value to store, or nothing if the result would not come back the same. */
    Optional<Object> stored(@Nullable Object result, Caller caller) {
        if (type.isSerialized()) {
            return object(result, caller);
        }
        return type.isJson() ? json(result, caller) : Optional.of(same(result, type.javaType()));
    }

    private Object same(@Nullable Object result, Class<?> only) {
        if (only.isInstance(result)) {
            return result;
        }
        String which = "value-format " + format.name().toLowerCase(Locale.ROOT);
        throw new IllegalArgumentException("cache '" + cache + "': "
                + (result == null
                        ? "a null result has no value in a map of " + which
                                + ". Leave it out with unless = \"#result == null\", or"
                        : "a map of " + which + " keeps " + only.getSimpleName() + ", and the result is a "
                                + result.getClass().getName() + ". To keep it,")
                + " use a map of value-format json or any.");
    }

    private Optional<Object> object(@Nullable Object result, Caller caller) {
        if (result == null) {
            return Optional.of(NULL);
        }
        try {
            if (NULL.equals(result)) {
                throw new NotCacheableException("an empty Optional comes back as null");
            }
            copies.requireSame("result", result);
            return Optional.of(result);
        } catch (NotCacheableException e) {
            warnOfResult(result, caller, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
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
                            + " computed again at every call. Return a record, or another class whose whole state {} writes"
                            + " and reads. This warning is logged once.",
                    cache,
                    caller.name(),
                    result == null ? null : result.getClass().getName(),
                    reason,
                    type.isSerialized() ? "Hazelcast" : "Jackson");
        }
    }

    /** Returns a value to store that the application cannot change meanwhile. */
    Object copy(Object stored) {
        if (type.isSerialized()) {
            return copies.copy(stored);
        }
        return stored instanceof byte[] bytes ? bytes.clone() : stored;
    }

    /** Returns null, which Spring takes for a miss, if there is no value or the caller cannot use it. */
    @Nullable
    ValueWrapper found(@Nullable Object stored, Caller caller) {
        if (stored == null) {
            return null;
        }
        if (type.isSerialized()) {
            return NULL.equals(stored) ? new SimpleValueWrapper(null) : ifOfCallersClass(stored, caller);
        }
        if (!(stored instanceof HazelcastJsonValue json) || caller.type().hasRawClass(HazelcastJsonValue.class)) {
            return new SimpleValueWrapper(stored);
        }
        Object result;
        try {
            result = rows.read(
                    json.getValue(), JsonRows.namesClasses(json.getValue()) ? caller.type() : caller.declared());
        } catch (InvalidTypeIdException | UnfitRowException ofOtherVersion) {
            return miss(caller, ofOtherVersion);
        } catch (IOException | RuntimeException unreadable) {
            return ofOtherType(caller, unreadable);
        }
        return result == null ? new SimpleValueWrapper(null) : ifOfCallersClass(result, caller);
    }

    private @Nullable ValueWrapper ifOfCallersClass(Object stored, Caller caller) {
        return ClassUtils.isAssignableValue(caller.declared().getRawClass(), stored)
                ? new SimpleValueWrapper(stored)
                : ofOtherType(
                        caller,
                        new ClassCastException("it holds a " + stored.getClass().getName()));
    }

    /** Takes a failed read for a miss if the row's bytes make no object, for example because its class has changed. Throws otherwise. */
    @Nullable
    ValueWrapper notFound(RuntimeException failure, Caller caller) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof HazelcastSerializationException unreadable && type.isSerialized()) {
            return miss(caller, unreadable);
        }
        throw failure;
    }

    private @Nullable ValueWrapper ofOtherType(Caller caller, Exception unreadable) {
        // A direct call has asked for the wrong type, and has no method that could replace the row.
        if (caller.isDirect()) {
            throw new IllegalArgumentException(
                    "cache '" + cache + "': a row cannot be read as "
                            + caller.type().toCanonical() + ". Ask for the class that was put under this key. "
                            + JsonRows.reason(unreadable),
                    unreadable);
        }
        return miss(caller, unreadable);
    }

    private @Nullable ValueWrapper miss(Caller caller, Exception unreadable) {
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
