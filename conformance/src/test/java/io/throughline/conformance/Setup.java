package io.throughline.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.IndexType;
import com.hazelcast.config.MapConfig;
import com.hazelcast.partition.PartitionAware;
import java.io.Serializable;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The features that meet in one scenario of the differential test. */
record Setup(
        Table table,
        Values values,
        Memory memory,
        Times times,
        Interceptor interceptor,
        @Nullable IndexType index,
        Transactions transactions,
        boolean embedded) {

    enum Memory {
        BINARY,
        OBJECT,
        READ_BACKUPS
    }

    /** The time to live and the max-idle time that Hazelcast's settings give a plain map. */
    enum Times {
        NONE(0, 0),
        TTL(5, 0),
        IDLE(0, 7),
        BOTH(8, 4);

        private final int ttlHours;
        private final int idleHours;

        Times(int ttlHours, int idleHours) {
            this.ttlHours = ttlHours;
            this.idleHours = idleHours;
        }
    }

    enum Transactions {
        NONE,
        ONE_PHASE,
        TWO_PHASE,
        XA
    }

    /** A pattern of throughline.yaml. Each scenario has a map of its own in the pattern's table. */
    record Table(String keyFormat, String valueFormat, String settings) {

        String schema() {
            return (isPlain() ? "plain_" : "") + keyFormat + "_" + valueFormat;
        }

        boolean isPlain() {
            return settings.equals(PLAIN);
        }

        boolean rowsExpire() {
            return !settings.equals(PERMANENT) && !settings.equals(KEPT);
        }

        /** Members refuse OBJECT for any and keep-for. With OBJECT, Hazelcast finds no two arrays equal. */
        boolean allowsObjects() {
            return !schema().contains("any") && !settings.equals(KEPT) && !valueFormat.equals("binary");
        }
    }

    private record Colocated(int id) implements PartitionAware<String>, Serializable {
        @Override
        public String getPartitionKey() {
            return "together";
        }
    }

    private static final String PLAIN = "semantics: plain";

    /** With the rest of the shipped file, this is the default map of a new grid. */
    private static final String CACHE = "semantics: cache";

    private static final String PERMANENT = CACHE + ", entry-ttl: memory";
    private static final String KEPT = CACHE + ", outside-writes: seen-at-once, keep-for: 1h";
    private static final String REFRESHED = CACHE + ", refresh-ahead: 0.5";

    /** Each table takes time to create, so these are only some of the combinations. */
    private static final List<Table> TABLES = List.of(
            new Table("text", "text", PERMANENT),
            new Table("text", "json", CACHE),
            new Table("long", "json", REFRESHED),
            new Table("long", "any", KEPT),
            new Table("integer", "binary", CACHE),
            new Table("uuid", "json", KEPT),
            new Table("uuid", "any", CACHE),
            new Table("any", "text", CACHE),
            new Table("any", "any", PERMANENT),
            new Table("text", "json", PLAIN),
            new Table("long", "any", PLAIN),
            new Table("any", "any", PLAIN));

    /** With this few keys, calls often meet on a key and in a partition. */
    private static final int KEYS = 8;

    static boolean isPlain(long seed) {
        return seed % 3 == 0;
    }

    static Setup pickedBy(RandomGenerator random, boolean plain) {
        Table table = pick(
                random, TABLES.stream().filter(any -> any.isPlain() == plain).toArray(Table[]::new));
        Values values = switch (table.valueFormat()) {
            case "text" -> Values.STRING;
            case "json" -> Values.JSON;
            case "binary" -> Values.BYTES;
            default -> pick(random, Values.values());
        };
        Interceptor interceptor = random.nextInt(4) == 0 ? Interceptor.NONE : pick(random, Interceptor.values());
        Memory memory = pick(random, Memory.values());
        // Hazelcast reads a backup without interceptGet, so its answer would depend on which member owns the key.
        if ((memory == Memory.OBJECT && !table.allowsObjects())
                || (memory == Memory.READ_BACKUPS && interceptor == Interceptor.BRACKETS)) {
            memory = Memory.BINARY;
        }
        IndexType index = random.nextBoolean() ? IndexType.HASH : IndexType.SORTED;
        return new Setup(
                table,
                values,
                memory,
                plain ? pick(random, Times.values()) : Times.NONE,
                interceptor,
                values != Values.BYTES && random.nextBoolean() ? index : null,
                pick(random, Transactions.values()),
                random.nextBoolean());
    }

    private static <T> T pick(RandomGenerator random, T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns the lines for the section "maps" of throughline.yaml. */
    static String declarations() {
        return TABLES.stream()
                .map(table -> "  %1$s-*: {schema: %1$s, key-format: %2$s, value-format: %3$s, %4$s}\n"
                        .formatted(table.schema(), table.keyFormat(), table.valueFormat(), table.settings()))
                .collect(joining());
    }

    /** Only the grid reads backups. That must change no answer, so it shows a backup that has missed a write. */
    static void addMapSettings(Config member, boolean ofGrid) {
        for (Table table : TABLES) {
            for (Memory memory : Memory.values()) {
                for (Times times : table.isPlain() ? List.of(Times.values()) : List.of(Times.NONE)) {
                    MapConfig map = new MapConfig(prefix(table, memory, times) + "*")
                            .setReadBackupData(ofGrid && memory == Memory.READ_BACKUPS)
                            .setInMemoryFormat(
                                    memory == Memory.OBJECT && table.allowsObjects()
                                            ? InMemoryFormat.OBJECT
                                            : InMemoryFormat.BINARY)
                            .setTimeToLiveSeconds(3_600 * times.ttlHours)
                            .setMaxIdleSeconds(3_600 * times.idleHours);
                    member.addMapConfig(
                            ofGrid && !table.isPlain() ? map.setBackupCount(2).setTimeToLiveSeconds(5) : map);
                }
            }
        }
    }

    private static String prefix(Table table, Memory memory, Times times) {
        return table.schema() + "-" + memory + "-" + times + "-";
    }

    /** Tells whether the queued writes of a key share commits, and have lifetimes. */
    boolean combinesLifetimes() {
        return table.rowsExpire() && interceptor == Interceptor.NONE && memory != Memory.OBJECT;
    }

    String mapName(long seed) {
        return prefix(table, memory, times) + seed;
    }

    List<Object> keys() {
        return IntStream.range(0, KEYS).mapToObj(this::key).toList();
    }

    private Object key(int number) {
        return switch (table.keyFormat()) {
            case "text" -> "k" + number;
            case "long" -> Long.valueOf(number - 2L);
            case "integer" -> Integer.valueOf(number - 2);
            case "uuid" -> new UUID(-number, number);
            default ->
                List.of(("k" + number).getBytes(UTF_8), new Colocated(number), number, "k" + number)
                        .get(number % 4);
        };
    }
}
