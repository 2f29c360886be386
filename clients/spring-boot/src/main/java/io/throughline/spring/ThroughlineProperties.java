package io.throughline.spring;

import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * What application.yaml says of the grid; the rest stands in the grid's own two files.
 *
 * @param mode Whether the application is a client of the grid, or one of its members.
 * @param file Path of throughline.yaml: where the shards are, and which maps there are.
 * @param hazelcastFile Path of Hazelcast's settings. By default hazelcast-client.yaml, or hazelcast.yaml of a member, beside
 *     throughline.yaml. On a drop-in grid, the file that Spring Boot would use comes before that default.
 * @param cache What Spring's cache annotations use.
 * @param nearCache Maps whose gets a Near Cache in this application answers. The writes of others are then seen a little later. A client
 *     may use * as a wildcard.
 */
@ConfigurationProperties("throughline")
public record ThroughlineProperties(
        @DefaultValue("client") Mode mode,
        @DefaultValue("config/throughline.yaml") Path file,
        @Nullable Path hazelcastFile,
        @DefaultValue Cache cache,
        @DefaultValue List<String> nearCache) {

    @ConstructorBinding
    public ThroughlineProperties {}

    public ThroughlineProperties(Mode mode, Path file, @Nullable Path hazelcastFile, Cache cache) {
        this(mode, file, hazelcastFile, cache, List.of());
    }

    /**
     * @param maps Maps of the grid that are caches of the same name for @Cacheable. A name may have * as a wildcard. None leaves the
     *     caches to Spring Boot.
     * @param timeToLive How long the results of each cache live, by the cache's name. Write a name with * in brackets, as in
     *     "[prices-*]". The cache's map needs entry-ttl: row. With 0, results do not expire.
     * @param defaultTimeToLive How long the results of all other caches live. With 0, results do not expire.
     * @param transactionAware Whether the caches follow transactions. If not, a transaction's results are stored at once, and
     *     outlast a rollback.
     */
    public record Cache(
            @DefaultValue List<String> maps,
            @DefaultValue Map<String, Duration> timeToLive,
            @DefaultValue("0") Duration defaultTimeToLive,
            @DefaultValue("true") boolean transactionAware) {

        @ConstructorBinding
        public Cache {}

        public Cache(List<String> maps, Map<String, Duration> timeToLive, Duration defaultTimeToLive) {
            this(maps, timeToLive, defaultTimeToLive, true);
        }
    }

    /** Whether the grid has plain maps. A client may run without a usable throughline.yaml, and a member reports its faults elsewhere. */
    boolean namesDropInGrid() {
        try {
            return new GridConfigReader()
                    .readWithoutLogin(file).tables().stream().anyMatch(GridMapConfig::isPlain);
        } catch (GridConfigException e) {
            return false;
        }
    }

    /** The one that was named, or the one beside throughline.yaml. */
    Path hazelcastSettings() {
        return hazelcastFile != null
                ? hazelcastFile
                : file.resolveSibling(mode == Mode.MEMBER ? "hazelcast.yaml" : "hazelcast-client.yaml");
    }
}
