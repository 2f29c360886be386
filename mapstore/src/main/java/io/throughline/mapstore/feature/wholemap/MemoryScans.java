package io.throughline.mapstore.feature.wholemap;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.WholeMapCalls;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Memory has only some entries of a stored map. So only a map with {@code whole-map-calls: memory} may be scanned there, and the log says
 * that it was.
 *
 * <p>Jet's map source and the scans of Hazelcast's SQL read a partition's memory or an index directly (5.7.0, {@code ReadMapOrCacheP} and
 * {@code MapIndexScanP}). They are not answered from the rows, because no index of PostgreSQL leads to the rows of one partition: each
 * partition would read the whole table. Their joins and their calls by key use the {@code IMap}, and need nothing here.
 *
 * <p>Thread-safe.
 */
final class MemoryScans {

    private static final Logger log = LoggerFactory.getLogger(MemoryScans.class);

    /** The maps of a pattern come and go, so the set of those that were mentioned in the log is emptied at this size. */
    private static final int MOST_MENTIONED = 10_000;

    private final GridConfig config;
    private final Set<String> mentioned = ConcurrentHashMap.newKeySet();

    MemoryScans(GridConfig config) {
        this.config = config;
    }

    /** @param name one of the grid's maps */
    void check(String name) {
        GridMapConfig map = config.map(name).orElseThrow();
        if (map.wholeMapCalls() == WholeMapCalls.MEMORY) {
            warnOnce(name);
            return;
        }
        throw new RefusedException(
                ErrorCode.WHOLE_MAP_REFUSED,
                "Jet and Hazelcast's SQL cannot scan the stored map " + name
                        + " or its indexes, because they would find only the entries in memory. Read it by key"
                        + (map.isScanned()
                                ? ", with the map's own queries or iterator, or with Jet's Sources.remoteMap. "
                                : ", or query PostgreSQL. ")
                        + (map.isPlain()
                                ? "If the map need not be stored, leave it out of maps and list it under excluded-maps"
                                : "If the entries in memory are all that you want, give the map whole-map-calls: memory")
                        + " in throughline.yaml.",
                null);
    }

    void warnOnce(String name) {
        if (mentioned.size() >= MOST_MENTIONED) {
            mentioned.clear();
        }
        if (mentioned.add(name)) {
            log.warn(
                    "A call on all of map {}, such as size, a query, clear or a scan of Jet or Hazelcast's SQL, saw only the"
                            + " entries in memory. Set whole-map-calls: stored in throughline.yaml to let such calls see"
                            + " all rows, and to refuse those scans. This is logged once for each map",
                    name);
        }
    }
}
