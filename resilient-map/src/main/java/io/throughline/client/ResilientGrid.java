package io.throughline.client;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.DirectMap;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.bundle.SharedLibraries;
import io.throughline.mapstore.config.MapPatterns;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.hazelcast.access.ClientLogin;
import io.throughline.mapstore.hazelcast.access.HazelcastRuntime;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.access.StorageQuestion;
import io.throughline.mapstore.internal.CacheStore;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/**
 * A grid as an application uses it that must not wait for a slow member.
 *
 * <pre>{@code
 * HazelcastInstance hazelcast = HazelcastClient.newHazelcastClient();
 * ResilientGrid grid = ResilientGrid.open(hazelcast, Path.of("throughline.yaml"));
 * ResilientMap<String> kv = grid.map("kv");
 * }</pre>
 *
 * <p>Thread-safe. One for an application: its connections, breakers and overlay are shared by all its maps.
 */
public final class ResilientGrid implements AutoCloseable {

    private final HazelcastInstance hazelcast;
    private final DirectGrid shards;
    private final Fallbacks fallbacks;

    /** The maps of a drop-in grid that a member has called stored, so that opening one again waits for nobody. */
    private final Cache<String, Boolean> stored =
            Caffeine.newBuilder().maximumSize(10_000).executor(Runnable::run).build();

    private ResilientGrid(HazelcastInstance hazelcast, DirectGrid shards, MeterRegistry meters) {
        this.hazelcast = hazelcast;
        this.shards = shards;
        this.fallbacks = new Fallbacks(hazelcast, shards, meters);
    }

    /** As {@link #open(HazelcastInstance, Path, MeterRegistry)}, with Micrometer's global registry. */
    public static ResilientGrid open(HazelcastInstance hazelcast, Path throughlineYaml) {
        return open(hazelcast, throughlineYaml, Metrics.globalRegistry);
    }

    /**
     * Reads the configuration and asks a shard which of them owns what.
     *
     * @param hazelcast a client or a member; stays the caller's to shut down. On a secure grid, its name and password are also used at
     *     the shards, and no password that the file names is read
     * @param throughlineYaml the members' file. Its {@code migration} block is skipped, so a client needs no owner's password
     * @throws GridConfigException if the file can't be used as it is
     * @throws StartRefusedException if no shard answers within {@code connections.start-timeout}, or none of this grid does
     */
    public static ResilientGrid open(HazelcastInstance hazelcast, Path throughlineYaml, MeterRegistry meters) {
        SharedLibraries.check();
        if (!HazelcastRuntime.byteOrderOf(hazelcast).equals(ByteOrder.BIG_ENDIAN)) {
            throw new GridConfigException(
                    "the Hazelcast instance serializes in little-endian order, so its keys would"
                            + " be written to the wrong shards. Remove byte-order and use-native-byte-order from its configuration.");
        }
        if (HazelcastRuntime.lacksOwnSerializers(hazelcast)) {
            // A static logger would use SLF4J before SharedLibraries has checked it.
            LoggerFactory.getLogger(ResilientGrid.class)
                    .warn("Hazelcast's own files in META-INF/services are missing, so this client serializes classes"
                            + " such as Tuple2 differently from other programs, and cannot read theirs. Merge those files"
                            + " when you build a fat jar: use ServicesResourceTransformer with maven-shade-plugin, or"
                            + " mergeServiceFiles() with Gradle's Shadow plugin. If you have stored keys of Jet's classes,"
                            + " first move their entries to other keys, because merging changes their bytes.");
        }
        HazelcastRuntime.registerEnvelopes(hazelcast);
        return new ResilientGrid(hazelcast, openShards(hazelcast, throughlineYaml, meters), meters);
    }

    /** The file alone does not decide, because an old copy of it must not lend a reader the members' role. */
    private static DirectGrid openShards(HazelcastInstance hazelcast, Path file, MeterRegistry meters) {
        GridConfigReader reader = new GridConfigReader();
        ClientLogin login = ClientLogin.of(hazelcast);
        return login == null || (login.isForeign() && GridConfigReader.readSecurity(file) == null)
                ? DirectGrid.open(reader.readWithoutMigration(file), meters)
                : DirectGrid.openAsUser(reader.readAs(file, login.credentials()), login::reachesMembers, meters);
    }

    /**
     * Opens a map that has text keys.
     *
     * @param <V> as the map's {@code value-format} has it: {@code String} for text, {@code HazelcastJsonValue} for json,
     *     {@code byte[]} for binary, every class for any, a Compact class for columns; another type is refused by the first operation that meets it
     * @throws GridConfigException if throughline.yaml has no such map, the members keep it in memory, or it has another {@code key-format}
     * @throws RefusedException if the client's user may not read the map
     */
    public <V> ResilientMap<V> map(String name) {
        return new ResilientMap<>(hazelcast, name, rows(name, String.class), fallbacks);
    }

    /**
     * Opens a map with any {@code key-format}, for example {@code grid.map("orders", Long.class)}.
     *
     * @param keyType {@code String} for text, {@code Long} for long, {@code Integer} for integer, {@code UUID} for uuid, and the
     *     class of your keys for any
     * @param <V> as for {@link #map(String)}
     * @throws GridConfigException if throughline.yaml has no such map, the members keep it in memory, or its keys have another type
     */
    public <K, V> ResilientKeyedMap<K, V> map(String name, Class<K> keyType) {
        return new ResilientKeyedMap<>(hazelcast, name, rows(name, keyType), fallbacks);
    }

    /** Opens a map whose reads fail for an object that does not pass a check of its bytes. The Spring Boot starter calls this by reflection. */
    <K, V> ResilientKeyedMap<K, V> checkedMap(String name, Class<K> keyType, BiPredicate<byte[], Object> fits) {
        return new ResilientKeyedMap<>(hazelcast, name, rows(name, keyType), fallbacks, fits);
    }

    /** Starts to keep an application's Spring caches. The starter calls this by reflection too, and closes the result first. */
    CacheStore cacheStore(Predicate<String> isCache) {
        return new ResilientCaches(
                shards, fallbacks, name -> Serialization.of(hazelcast, hazelcast.getMap(name)), isCache);
    }

    /** A member is asked first, so that a table is not looked up for a user who may not read it. */
    private DirectMap rows(String name, Class<?> keyType) {
        if (shards.isOfUser() && shards.config().map(name).isPresent()) {
            try {
                hazelcast.getMap(name);
            } catch (HazelcastException failure) {
                MemberAnswer answer = MemberAnswer.of(failure);
                throw answer.isDenial() ? answer.refusal(failure) : failure;
            }
        }
        if (shards.config().map(name).filter(MapPatterns::yields).isPresent() && stored.getIfPresent(name) == null) {
            requireStored(name);
            stored.put(name, true);
        }
        return shards.map(name, keyType);
    }

    private void requireStored(String name) {
        try {
            StorageQuestion.ask(hazelcast, name);
        } catch (HazelcastException failure) {
            MemberAnswer answer = MemberAnswer.of(failure);
            throw answer.code() == ErrorCode.ENVELOPE_INVALID
                    ? new GridConfigException(answer.story(), failure)
                    : failure;
        }
    }

    /**
     * Lets in no more, waits for the outcome of what is under way, then closes the connections; leaves the Hazelcast instance
     * alone. Takes as long as {@code fallback.direct-timeout} where a shard doesn't answer. It also waits until the members have
     * heard of all direct writes, and logs a warning if they stay silent for four seconds. Idempotent.
     */
    @Override
    public void close() {
        fallbacks.close();
        shards.close();
    }
}
