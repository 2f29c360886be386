package io.throughline.mapstore.store;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.spi.exception.RetryableException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.ThroughlineException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Counts what a member's stores answer with a code, as the log leaves most of it out. Thread-safe. */
public final class Refusals {

    /** A client makes this code itself. */
    private static final Set<ErrorCode> NOT_ANSWERED = EnumSet.of(ErrorCode.CLIENT_CLOSED);

    private final Map<ErrorCode, Counter> counters = new EnumMap<>(ErrorCode.class);

    private Refusals(MeterRegistry meters) {
        // All of them from the start: Prometheus shows no increase of a series that begins above zero.
        for (ErrorCode code : EnumSet.complementOf(EnumSet.copyOf(NOT_ANSWERED))) {
            counters.put(
                    code,
                    Counter.builder("throughline.refusals")
                            .description(
                                    "Operations that were answered with this code: refused, or their outcome unknown")
                            .tag("code", code.name())
                            .register(meters));
        }
    }

    /** For the stores of this member, which Hazelcast makes by itself. */
    static Refusals provide(HazelcastInstance member, MeterRegistry meters) {
        Refusals refusals = new Refusals(meters);
        member.getUserContext().put(Refusals.class.getName(), refusals);
        return refusals;
    }

    static Refusals of(HazelcastInstance member) {
        return (Refusals) Objects.requireNonNull(member.getUserContext().get(Refusals.class.getName()));
    }

    /** Counts it, and makes of it what a client understands. */
    public HazelcastException answer(ThroughlineException failure) {
        HazelcastException error = ClientErrors.of(failure);
        Counter counter = counters.get(failure.code());
        // Hazelcast sends a retryable operation to the partition's new owner, and the caller does not hear of it.
        if (counter != null && !(error instanceof RetryableException)) {
            counter.increment();
        }
        return error;
    }
}
