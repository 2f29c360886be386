package io.throughline.mapstore.heap;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.throughline.mapstore.heap.Allowance.Decision;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the bytes that loads from one shard bring into a member's heap. A query returns only the size of a row that is too large for its share of
 * the query. That load then waits for its turn, and {@link #decide} says when it has come. Small rows never wait. Thread-safe.
 */
public final class LoadBudget {

    /** Rows up to this size are loaded even when memory is short. */
    private static final int ALWAYS_LOADED_BYTES = 16 << 10;

    /** An operation that holds less than this is not the reason why memory is short. */
    private static final int MODEST_CLAIM_BYTES = 1 << 20;

    /** @param reason why the load is refused; empty for the other decisions */
    public record Verdict(Decision decision, String reason) {}

    private record Place(String map, int partition) {}

    private final HeapLimits limits;
    private final ShardShares loadedOfAllShards;
    private final Allowance loaded;
    private final AtomicLong waiting;
    private final Map<Place, PartitionClaims> claims;
    private volatile boolean blocked;

    private LoadBudget(
            HeapLimits limits,
            ShardShares loadedOfAllShards,
            String shard,
            AtomicLong waiting,
            Map<Place, PartitionClaims> claims) {
        this.limits = limits;
        this.loadedOfAllShards = loadedOfAllShards;
        this.loaded = loadedOfAllShards.of(shard);
        this.claims = claims;
        this.waiting = waiting;
    }

    /** Divides a member's budget among its shards, so that operations which hang on one shard don't keep the others' rows waiting. */
    public static Function<String, LoadBudget> ofShards(IntSupplier shards, HeapLimits limits, LongSupplier nanoTime) {
        ShardShares shares = new ShardShares(limits.loads(), shards, nanoTime);
        AtomicLong waiting = new AtomicLong();
        // A partition keeps its claims when it moves to another shard.
        Map<Place, PartitionClaims> claims = Caffeine.newBuilder()
                .weakValues()
                .executor(Runnable::run)
                .<Place, PartitionClaims>build()
                .asMap();
        return shard -> new LoadBudget(limits, shares, shard, waiting, claims);
    }

    /** Counts the loads of a map's partition for as long as the caller keeps the result. Otherwise only the size of each query is bounded. */
    public PartitionClaims watch(String map, int partition) {
        PartitionClaims watched = new PartitionClaims();
        claims.put(new Place(map, partition), watched);
        return watched;
    }

    /** The claim of the operation that is running in a map's partition, if there is one. */
    public @Nullable LoadClaim claimOf(String map, int partition) {
        PartitionClaims watched = claims.get(new Place(map, partition));
        return watched == null ? null : watched.current(loaded);
    }

    /** Returns a claim for a load that runs beside the other operations of its partition. Its caller must end it. */
    public LoadClaim newClaim() {
        return new LoadClaim(loaded, () -> null);
    }

    /** @param now whether entries or unread answers leave no room for large rows */
    public void block(boolean now) {
        blocked = now;
    }

    /** The size up to which a query for this many keys of unknown size may return a value. */
    public int largestOfEach(int keys) {
        int share = limits.query() / keys;
        return blocked || loaded.held() >= loaded.limit() ? Math.min(share, ALWAYS_LOADED_BYTES) : share;
    }

    /** The bytes that one query may read of rows whose sizes are known. */
    public int queryBytes() {
        return limits.query();
    }

    /** @param bytes of rows that begin to wait, or the negative size of rows that wait no more */
    public void addWaiting(long bytes) {
        waiting.addAndGet(bytes);
    }

    /** Decides on a large row that waits. */
    public Verdict decide(@Nullable LoadClaim claim) {
        String refusal = refusalOf(claim);
        if (refusal != null) {
            return new Verdict(Decision.REFUSE, refusal);
        }
        if (waiting.get() > limits.waitingLoads()) {
            return refuse(
                    claim,
                    "the values that calls want this member to load exceed " + limits.describe(limits.waitingLoads()));
        }
        boolean mustFinish = claim != null && claim.bytes() >= ALWAYS_LOADED_BYTES && !blocked;
        Decision decision = mustFinish ? Decision.ADMIT : loaded.decide(blocked);
        if (decision != Decision.REFUSE) {
            return new Verdict(decision, "");
        }
        return refuse(
                claim,
                blocked
                        ? "locked entries or unread answers fill this member's heap of " + (limits.heap() >> 20)
                                + " MiB"
                        : "values that were loaded from this shard for unfinished operations take "
                                + limits.describe(loaded.limit()));
    }

    private static Verdict refuse(@Nullable LoadClaim claim, String reason) {
        if (claim != null) {
            claim.refuse(reason);
        }
        return new Verdict(Decision.REFUSE, reason);
    }

    /** Why an operation must load nothing more, or null if it may go on. */
    public @Nullable String refusalOf(@Nullable LoadClaim claim) {
        if (claim == null) {
            return null;
        }
        if (claim.bytes() >= MODEST_CLAIM_BYTES && held() > limits.loadsAtMost()) {
            claim.refuse("values that were loaded for this and other unfinished operations exceed "
                    + limits.describe(limits.loadsAtMost()));
        }
        return claim.refusal();
    }

    /** Counts a row that has been loaded. */
    public void add(@Nullable LoadClaim claim, int bytes) {
        if (claim != null) {
            claim.add(bytes);
        }
    }

    /** The bytes that are loaded, from all shards, for operations that have not ended. */
    public long held() {
        return loadedOfAllShards.held();
    }
}
