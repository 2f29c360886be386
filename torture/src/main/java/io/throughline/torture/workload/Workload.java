package io.throughline.torture.workload;

import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.MapName;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Request;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A kind of keys, what is done with them, and who does it. Who decides on a condition differs: plain clients and members by
 * what memory holds, the resilient maps in the shard. Each is sound among its own, and mixing them is not promised to be
 * (docs/reference/limits.md), so keys with conditions belong to one circle or the other.
 */
public enum Workload {
    CACHE_REGISTER("reg", Circle.CACHE, Turn.REGISTER),
    CACHE_LIST("list", Circle.CACHE, Turn.LIST),
    CACHE_COUNTER("count", Circle.CACHE, Turn.COUNTER),
    CLAIM("claim", Circle.CACHE, Turn.CLAIM),
    SHARD_REGISTER("reg-direct", Circle.SHARD, Turn.REGISTER),
    SHARD_LIST("list-direct", Circle.SHARD, Turn.LIST),
    SHARED_REGISTER("mixed", Circle.ALL, Turn.UNCONDITIONAL),
    ONCE("once", Circle.ALL, Turn.ONCE),
    BULK("bulk", Circle.CACHE, Turn.BULK),
    SHARD_BULK("bulk-direct", Circle.SHARD, Turn.RESILIENT_BULK),
    /** Resilient clients only read the hot keys, so no write bypasses the cache and nothing excuses an old value. */
    HOT_REGISTER("hot", Circle.ALL, Turn.HOT_REGISTER, MapName.HOT),
    HOT_COUNTER("hot-count", Circle.ALL, Turn.HOT_COUNTER, MapName.HOT),
    HOT_PLAIN_REGISTER("hot-plain", Circle.ALL, Turn.HOT_REGISTER, MapName.HOT_PLAIN),
    HOT_PLAIN_COUNTER("hot-plain-count", Circle.ALL, Turn.HOT_COUNTER, MapName.HOT_PLAIN),
    /**
     * One thread of each resilient Java client sends {@link Bursts} to these keys, and all other clients make single calls. The map with the
     * interceptor has none, because its calls wait for a stalled member and would stop the bursts just when puts fall back.
     */
    BURST("burst", Circle.ALL, Turn.UNCONDITIONAL),
    TABLE_BURST("table-burst", Circle.ALL, Turn.UNCONDITIONAL, MapName.ORDERS),
    PLAIN_BURST("plain-burst", Circle.ALL, Turn.UNCONDITIONAL, MapName.PLAIN),
    SUM("sum", Circle.CACHE, Turn.SUM),
    LOCKED("locked", Circle.CACHE, Turn.LOCKED),
    /** {@code StringPartitioningStrategy} chooses the partition by what follows the {@code @} in these keys. */
    ROUTED("routed", Circle.STRATEGY, Turn.ROUTED),
    CACHE_TIMED("timed", Circle.CACHE, Turn.TIMED_OR_WHOLE_MAP, MapName.TIMED),
    SHARD_TIMED("timed-direct", Circle.SHARD, Turn.TIMED, MapName.TIMED),
    CACHE_TABLE("table", Circle.CACHE, Turn.REGISTER, MapName.ORDERS),
    SHARD_TABLE("table-direct", Circle.SHARD, Turn.REGISTER, MapName.ORDERS),
    SHARED_TABLE("table-mixed", Circle.ALL, Turn.UNCONDITIONAL, MapName.ORDERS),
    TABLE_ONCE("table-once", Circle.ALL, Turn.ONCE, MapName.ORDERS),
    TABLE_CLAIM("table-claim", Circle.CACHE, Turn.CLAIM, MapName.ORDERS),
    TABLE_BULK("table-bulk", Circle.CACHE, Turn.BULK, MapName.ORDERS),
    CACHE_PATTERN("pattern", Circle.CACHE, Turn.REGISTER, MapName.CARTS),
    SHARD_PATTERN("pattern-direct", Circle.SHARD, Turn.REGISTER, MapName.CARTS),
    SHARED_PATTERN("pattern-mixed", Circle.ALL, Turn.UNCONDITIONAL, MapName.CARTS),
    PATTERN_ONCE("pattern-once", Circle.ALL, Turn.ONCE, MapName.CARTS),
    PATTERN_BULK("pattern-bulk", Circle.CACHE, Turn.BULK, MapName.CARTS),
    XA("xa", Circle.CACHE, Turn.XA),
    TABLE_REJECTED("table-rejected", Circle.CACHE, Turn.REJECTED, MapName.ORDERS),
    MASKED_BULK("masked-bulk", Circle.CACHE, Turn.MASKED, MapName.MASKED),
    SHARED_MASKED("masked-mixed", Circle.ALL, Turn.UNCONDITIONAL, MapName.MASKED),
    SHARD_PLAIN("plain-direct", Circle.SHARD, Turn.REGISTER, MapName.PLAIN),
    SHARED_PLAIN("plain-mixed", Circle.ALL, Turn.UNCONDITIONAL, MapName.PLAIN),
    PLAIN_ONCE("plain-once", Circle.ALL, Turn.ONCE, MapName.PLAIN),
    PLAIN_BULK("plain-bulk", Circle.CACHE, Turn.PLAIN, MapName.PLAIN),
    /** A client listens to the plain map, and has a query cache of it. These keys are soon left alone, so that the cache must catch up. */
    WATCHED("watched", Circle.ALL, Turn.WRITE, MapName.PLAIN),
    /** Only {@link OwnTimeScripts} use these two kinds. */
    IDLE("idle", Circle.ALL, Turn.READ, MapName.PLAIN),
    /** A long time to live changes how its whole partition is evicted, so these entries stay out of the map with the default settings. */
    LASTING("lasting", Circle.ALL, Turn.READ, MapName.CARTS),
    DESTROYED("destroyed", Circle.CACHE, Turn.DESTROYED, MapName.DESTROYED),
    /** Here the row decides, so a program that adds by SQL can take part. */
    TABLE_COUNTER("table-count", Circle.ROW, Turn.INCREMENT, MapName.ORDERS),
    /** These keys are read often and written rarely, because only an entry that outlasts its time to live can show a missed change. */
    SQL("sql", Circle.SQL, Turn.READ),
    TABLE_SQL("table-sql", Circle.SQL, Turn.READ, MapName.ORDERS);

    /** Keys of a kind at a time. */
    public static final int SLOTS = 8;

    private static final long GENERATION_NANOS = 20_000_000_000L;

    private static final long WATCHED_GENERATION_NANOS = 5_000_000_000L;
    private static final long CLAIMS_NANOS = 50_000_000L;

    /** A member that is silent is replaced by then, and what it had on its way may still come. */
    private static final int CLAIMED_AGAIN_SECONDS = 10;

    private static final int LAST_CLAIMED_SECONDS = 15;

    /** One in so many turns on the user's table is a put that violates its constraint. */
    private static final int INVALID_EVERY = 20;

    /** One in so many turns of a plain client on the SQL client's keys is a write, so that some kept entries come from puts. */
    private static final int WRITE_EVERY = 300;

    private static final int EVICT_EVERY = 15;

    private static final long SQL_GENERATION_NANOS = 60_000_000_000L;

    private static final Set<Turn> GROUPED =
            Set.of(Turn.BULK, Turn.SUM, Turn.LOCKED, Turn.XA, Turn.REJECTED, Turn.MASKED, Turn.PLAIN, Turn.DESTROYED);

    private enum Circle {
        CACHE,
        SHARD,
        STRATEGY,
        SQL,
        ROW,
        ALL;

        boolean takes(ClientKind kind) {
            return switch (kind) {
                case PLAIN, EMBEDDED -> this == CACHE || this == ROW || this == ALL || this == SQL;
                case RESILIENT, PYTHON -> this == SHARD || this == ALL || this == SQL;
                case STRATEGY -> this == STRATEGY;
                case SQL -> this == SQL || this == ROW;
            };
        }
    }

    private final String prefix;
    private final Circle circle;
    private final Turn turn;
    private final MapName map;

    Workload(String prefix, Circle circle, Turn turn) {
        this(prefix, circle, turn, MapName.KV);
    }

    Workload(String prefix, Circle circle, Turn turn, MapName map) {
        this.prefix = prefix;
        this.circle = circle;
        this.turn = turn;
        this.map = map;
    }

    /**
     * @param text what the keys' names begin with
     * @throws IllegalArgumentException if there is none of this name
     */
    public static Workload named(String text) {
        return Stream.of(values())
                .filter(workload -> workload.prefix.equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there are no keys named '" + text + "', but "
                        + Stream.of(values()).map(workload -> workload.prefix).toList()));
    }

    /** Returns the workload that has made up this key's name. */
    public static Workload ofKey(String name) {
        return Stream.of(values())
                .filter(workload -> name.startsWith(workload.prefix))
                .max(Comparator.comparingInt(workload -> workload.prefix.length()))
                .orElseThrow(() -> new IllegalArgumentException("no workload has the key '" + name + "'"));
    }

    /** In which this kind of client takes part. */
    public static List<Workload> of(ClientKind kind) {
        return Stream.of(values())
                .filter(workload -> workload.circle.takes(kind))
                .toList();
    }

    String prefix() {
        return prefix;
    }

    public MapName map() {
        return map;
    }

    /** Whether a turn works on a {@linkplain KeyGroups group of keys} that all threads of a client share. */
    public boolean isGrouped() {
        return map.hasHotKeys() || GROUPED.contains(turn);
    }

    /** Whether a script uses these keys, in place of the clients' random turns. */
    public boolean isScripted() {
        return this == IDLE || this == LASTING;
    }

    /** Starts the script of these keys, which repeats until the run ends. */
    public void play(Stage stage, Random random) {
        stage.play(prefix, () -> {
            while (stage.pause(Duration.ZERO)) {
                if (this == IDLE) {
                    OwnTimeScripts.idle(stage);
                } else {
                    OwnTimeScripts.lasting(stage, random);
                }
            }
        });
    }

    /** Whether this kind of client sends bursts of pipelined calls to these keys. */
    public boolean hasBurstsOf(ClientKind kind) {
        return (map.hasHotKeys() && Circle.CACHE.takes(kind)) || hasOnlyBurstsOf(kind);
    }

    /** Whether only this client's thread for bursts may use these keys, because the checker orders a resilient client's turns on a key. */
    public boolean hasOnlyBurstsOf(ClientKind kind) {
        return kind == ClientKind.RESILIENT && (this == BURST || this == TABLE_BURST || this == PLAIN_BURST);
    }

    /**
     * The key of the next turn, or the name of its group of keys.
     *
     * @param slot below {@link #SLOTS}
     * @param now ns since the run began
     * @param ttl the map's time to live
     */
    public String key(int slot, long now, Duration ttl, Random random, Supplier<String> fresh) {
        if (turn == Turn.ONCE) {
            return prefix + "-" + fresh.get();
        }
        if (circle == Circle.SQL) {
            // The slots change their keys at different times, so that a fault always meets some old entries.
            return prefix + "-" + (now + slot * SQL_GENERATION_NANOS / SLOTS) / SQL_GENERATION_NANOS + "-" + slot;
        }
        if (map.hasHotKeys()) {
            return HotKeys.group(prefix, now, random);
        }
        if (this == WATCHED) {
            return prefix + "-" + now / WATCHED_GENERATION_NANOS + "-" + slot;
        }
        if (this == ROUTED) {
            return lasting(slot, now).replaceFirst("-", "@");
        }
        if (this == CACHE_TIMED || this == SHARD_TIMED) {
            return TimedKeys.key(prefix, slot, now, random);
        }
        if (isGrouped()) {
            return lasting(this == DESTROYED ? KeyGroups.destroyedAt(now) : KeyGroups.at(now, ttl), now);
        }
        return turn == Turn.CLAIM ? claimed(slot, now, random) : lasting(slot, now);
    }

    /**
     * Keys are followed by new ones every 20 s: a history that is too long can't be checked any more, and one whose outcome
     * stayed unknown weighs on all that follows.
     */
    public String lasting(int slot, long now) {
        return prefix + "-" + now / GENERATION_NANOS + "-" + slot;
    }

    /** Keys that are claimed when they are new and once more when a member may have been replaced meanwhile, and left alone then. */
    private String claimed(int slot, long now, Random random) {
        long age = random.nextBoolean()
                ? 0
                : TimeUnit.SECONDS.toNanos(CLAIMED_AGAIN_SECONDS)
                        + (long) (random.nextDouble()
                                * TimeUnit.SECONDS.toNanos(LAST_CLAIMED_SECONDS - CLAIMED_AGAIN_SECONDS));
        return prefix + "-" + Math.max(0, now - age) / CLAIMS_NANOS + "-" + slot;
    }

    public void turn(ClientKind kind, Hands hands, String key, Random random, Supplier<String> fresh) {
        if (hasOnlyBurstsOf(kind)) {
            hands.pipeline(Bursts.draw(map, key, random, fresh));
            return;
        }
        Hands onMap = new Hands() {
            @Override
            public List<Operation> perform(Request request) {
                return hands.perform(new Request(map, request.call(), request.actions()));
            }

            @Override
            public void pipeline(List<Request> burst) {
                hands.pipeline(burst);
            }
        };
        nextTurn(kind, random).take(onMap, key, random, fresh);
    }

    private Turn nextTurn(ClientKind kind, Random random) {
        if (circle == Circle.SQL) {
            boolean writes = kind == ClientKind.SQL || (Circle.CACHE.takes(kind) && random.nextInt(WRITE_EVERY) == 0);
            return writes ? Turn.WRITE : turn;
        }
        if (map.hasHotKeys() && !hasBurstsOf(kind)) {
            return Turn.HOT_READ;
        }
        if (this == WATCHED && Circle.SHARD.takes(kind) && random.nextBoolean()) {
            return Turn.PUT_DIRECT;
        }
        if (this == SHARED_PLAIN && Circle.CACHE.takes(kind) && random.nextInt(EVICT_EVERY) == 0) {
            return Turn.EVICT;
        }
        boolean invalid =
                circle != Circle.ROW && map == MapName.ORDERS && !isGrouped() && random.nextInt(INVALID_EVERY) == 0;
        return invalid ? Turn.INVALID : turn;
    }
}
