package io.throughline.torture.check;

import io.throughline.torture.history.Observations;
import io.throughline.torture.history.Operation;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A plain map's query cache catches up with every write, also with a direct one, while the key's owner and shard are well. Immutable.
 *
 * <p>Hazelcast stops updating a partition once it has reported a lost event to the application, so such a partition does not count.
 */
public final class CachedQueries {

    /** The manual names no time. An owner begins its correction a quarter of a second after the eviction, and gets this long, in ns. */
    private static final long CORRECTION = 6_000_000_000L;

    private final Operation last;
    private final long firstUse;
    private final long evicted;
    private final Candidates candidates;
    private final Disturbances disturbances;

    /** @param history the writes of one key, at least one */
    public CachedQueries(List<Operation> history, Circumstances circumstances, Disturbances disturbances) {
        this.last = Collections.max(history, Comparator.comparingLong(Operation::completed));
        this.firstUse = history.stream().mapToLong(Operation::invoked).min().orElseThrow();
        this.evicted = history.stream().mapToLong(circumstances.evicted()).max().orElseThrow();
        this.candidates = new Candidates(new KeyHistory(last.key(), history, circumstances));
        this.disturbances = disturbances;
    }

    /** One right look is enough, because members may empty a query cache to fill it again. */
    public Optional<Finding> violation(Observations.Cache cache) {
        Observations.Look look = cache.looks().get(cache.looks().size() - 1);
        boolean promised = Math.max(evicted, cache.filled()) <= look.begun() - CORRECTION
                && !cache.lossyPartitions().contains(disturbances.partition())
                && disturbances.ownerWasWell(cache.requested(), look.ended())
                && disturbances.allWasWell(Math.max(firstUse, cache.requested()), look.ended());
        if (!promised || cache.looks().stream().anyMatch(this::isRight)) {
            return Optional.empty();
        }
        String sentence = String.format(
                Locale.ROOT,
                "A query cache still held %s for key %s, %.1f s after the last call on that key.",
                Wording.value(look.values().get(last.key())),
                last.key(),
                (look.begun() - last.completed()) / 1e9);
        return Optional.of(
                Finding.seen(Kind.STALE_QUERY_CACHE, last.key(), last, sentence, candidates.evidenceAgainst(last)));
    }

    private boolean isRight(Observations.Look look) {
        String value = look.values().get(last.key());
        return value == null
                ? candidates.mayBeAbsent(look.begun(), look.ended())
                : candidates.mayHold(State.of(value), look.begun(), look.ended());
    }
}
