package io.throughline.spring.cache;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.Serialized;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks that a key or a result survives Hazelcast's serialization, which the format {@code any} stores. Thread-safe. */
record SerializedCopies(Supplier<HazelcastInstance> hazelcast) {

    /** @param name what a message calls the object */
    void requireSame(String name, Object original) throws NotCacheableException {
        Object copy;
        try {
            copy = copy(original);
        } catch (HazelcastSerializationException failure) {
            throw new NotCacheableException("Hazelcast cannot serialize it and read it back: " + reason(failure));
        }
        Optional<String> difference = Comparison.difference(name, original, copy);
        if (difference.isPresent()) {
            throw new NotCacheableException(difference.get());
        }
    }

    Object copy(Object original) {
        return Serialization.of(hazelcast.get()).deserialize(bytes(original));
    }

    Serialized bytes(Object original) {
        return Serialization.of(hazelcast.get()).serialize(original);
    }

    /** Hazelcast often names only the class, and leaves the reason to the cause. */
    private static String reason(HazelcastSerializationException failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure.toString() : cause.toString();
    }
}
