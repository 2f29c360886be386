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
 * A kind of keys, and what is done with them. Stock clients, embedded members and resilient clients share the keys, and each makes the
 * calls that it has.
 */
public enum Workload {
    REGISTER("reg", Turn.REGISTER),
    LIST("list", Turn.LIST),
    COUNTER("count", Turn.COUNTER),
    CLAIM("claim", Turn.CLAIM),
    SHARED_REGISTER("mixed", Turn.UNCONDITIONAL),
    ONCE("once", Turn.ONCE),
    BULK("bulk", Turn.BULK),
    /** Resilient clients only read the hot keys, so no write bypasses the cache and nothing excuses an old value. */
    HOT_REGISTER("hot", Turn.HOT_REGISTER, MapName.HOT),
    HOT_COUNTER("hot-count", Turn.HOT_COUNTER, MapName.HOT),
    HOT_PLAIN_REGISTER("hot-plain", Turn.HOT_REGISTER, MapName.HOT_PLAIN),
    HOT_PLAIN_COUNTER("hot-plain-count", Turn.HOT_COUNTER, MapName.HOT_PLAIN),
    /**
     * One thread of each resilient Java client sends {@link Bursts} to these keys, and all other clients make single calls. The map with the
     * interceptor has none, because its calls wait for a stalled member and would stop the bursts just when puts fall back.
     */
    BURST("burst", Turn.UNCONDITIONAL),
    TABLE_BURST("table-burst", Turn.UNCONDITIONAL, MapName.ORDERS),
    PLAIN_BURST("plain-burst", Turn.UNCONDITIONAL, MapName.PLAIN),
    SUM("sum", Turn.SUM),
    LOCKED("locked", Turn.LOCKED),
    /** {@code StringPartitioningStrategy} chooses the partition by what follows the {@code @} in these keys. */
    ROUTED("routed", Users.STRATEGY, Turn.ROUTED, MapName.KV),
    TIMED("timed", Turn.TIMED_OR_WHOLE_MAP, MapName.TIMED),
    TABLE("table", Turn.REGISTER, MapName.ORDERS),
    SHARED_TABLE("table-mixed", Turn.UNCONDITIONAL, MapName.ORDERS),
    TABLE_ONCE("table-once", Turn.ONCE, MapName.ORDERS),
    TABLE_CLAIM("table-claim", Turn.CLAIM, MapName.ORDERS),
    TABLE_BULK("table-bulk", Turn.BULK, MapName.ORDERS),
    PATTERN("pattern", Turn.REGISTER, MapName.CARTS),
    SHARED_PATTERN("pattern-mixed", Turn.UNCONDITIONAL, MapName.CARTS),
    PATTERN_ONCE("pattern-once", Turn.ONCE, MapName.CARTS),
    PATTERN_BULK("pattern-bulk", Turn.BULK, MapName.CARTS),
    XA("xa", Turn.XA),
    TABLE_REJECTED("table-rejected", Turn.REJECTED, MapName.ORDERS),
    MASKED_BULK("masked-bulk", Turn.MASKED, MapName.MASKED),
    SHARED_MASKED("masked-mixed", Turn.UNCONDITIONAL, MapName.MASKED),
    PLAIN("plain", Turn.REGISTER, MapName.PLAIN),
    SHARED_PLAIN("plain-mixed", Turn.UNCONDITIONAL, MapName.PLAIN),
    PLAIN_ONCE("plain-once", Turn.ONCE, MapName.PLAIN),
    PLAIN_BULK("plain-bulk", Turn.PLAIN, MapName.PLAIN),
    /** A client listens to the plain map, and has a query cache of it. These keys are soon left alone, so that the cache must catch up. */
    WATCHED("watched", Turn.WRITE, MapName.PLAIN),
    /** Only {@link OwnTimeScripts} use these three kinds. */
    IDLE("idle", Turn.READ, MapName.PLAIN),
    TIMED_IDLE("timed-idle", Turn.READ, MapName.TIMED),
    /** The plain map keeps its copies for 5 s, whatever {@code --ttl} says. */
    LASTING("lasting", Turn.READ, MapName.PLAIN),
    DESTROYED("destroyed", Users.STOCK, Turn.DESTROYED, MapName.DESTROYED),
    /** A program that adds by SQL takes part. */
    TABLE_COUNTER("table-count", Users.WITH_SQL, Turn.INCREMENT, MapName.ORDERS),
    /** These keys are read often and written rarely, because only an entry that outlasts its time to live can show a missed change. */
    SQL("sql", Users.WITH_SQL, Turn.READ, MapName.KV),
    TABLE_SQL("table-sql", Users.WITH_SQL, Turn.READ, MapName.ORDERS);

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

    private enum Users {
        APPLICATIONS,
        WITH_SQL,
        STOCK,
        STRATEGY;

        boolean include(ClientKind kind) {
            return switch (kind) {
                case PLAIN, EMBEDDED -> this != STRATEGY;
                case RESILIENT, PYTHON -> this == APPLICATIONS || this == WITH_SQL;
                case STRATEGY -> this == STRATEGY;
                case SQL -> this == WITH_SQL;
            };
        }
    }

    private final String prefix;
    private final Users users;
    private final Turn turn;
    private final MapName map;

    Workload(String prefix, Turn turn) {
        this(prefix, turn, MapName.KV);
    }

    Workload(String prefix, Turn turn, MapName map) {
        this(prefix, Users.APPLICATIONS, turn, map);
    }

    Workload(String prefix, Users users, Turn turn, MapName map) {
        this.prefix = prefix;
        this.users = users;
        this.turn = turn;
        this.map = map;
    }

    /**
     * @param name what the keys' names begin with
     * @throws IllegalArgumentException if there is none of this name
     */
    public static Workload named(String name) {
        return Stream.of(values())
                .filter(workload -> workload.prefix.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there are no keys named '" + name + "', but "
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
                .filter(workload -> workload.users.include(kind))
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

    /** Whether only one thread of this kind of client may use these keys, because the checker orders a resilient client's writes of a key. */
    public boolean needsOneThreadOf(ClientKind kind) {
        return kind.isResilientMap() && GROUPED.contains(turn);
    }

    /** Whether a script uses these keys, in place of the clients' random turns. */
    public boolean isScripted() {
        return hasMaxIdle() || this == LASTING;
    }

    public boolean hasMaxIdle() {
        return this == IDLE || this == TIMED_IDLE;
    }

    /** Starts the script of these keys, which repeats until the run ends. */
    public void play(Stage stage, Random random) {
        stage.play(prefix, () -> {
            while (stage.pause(Duration.ZERO)) {
                if (hasMaxIdle()) {
                    OwnTimeScripts.idle(stage, this);
                } else {
                    OwnTimeScripts.lasting(stage, random);
                }
            }
        });
    }

    /** Whether this kind of client sends bursts of pipelined calls to these keys. */
    public boolean hasBurstsOf(ClientKind kind) {
        return (map.hasHotKeys() && isStock(kind)) || hasOnlyBurstsOf(kind);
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
        if (isChangedBySql()) {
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
        if (this == TIMED) {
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
        if (isChangedBySql()) {
            boolean writes = kind == ClientKind.SQL || (isStock(kind) && random.nextInt(WRITE_EVERY) == 0);
            return writes ? Turn.WRITE : turn;
        }
        if (this == WATCHED && kind.isResilientMap() && random.nextBoolean()) {
            return Turn.PUT_DIRECT;
        }
        if (this == SHARED_PLAIN && isStock(kind) && random.nextInt(EVICT_EVERY) == 0) {
            return Turn.EVICT;
        }
        if (this != TABLE_COUNTER && map == MapName.ORDERS && !isGrouped() && random.nextInt(INVALID_EVERY) == 0) {
            return Turn.INVALID;
        }
        return kind.isResilientMap() ? turn.ofResilientMap() : turn;
    }

    private boolean isChangedBySql() {
        return this == SQL || this == TABLE_SQL;
    }

    private static boolean isStock(ClientKind kind) {
        return kind == ClientKind.PLAIN || kind == ClientKind.EMBEDDED;
    }
}
