package io.throughline.mapstore.feature.inventory;

import io.throughline.mapstore.inventory.Inventory;
import io.throughline.mapstore.inventory.Structure;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names each structure once when it first holds data that no store has, and all of them when the member stops. Thread-safe. */
final class MemoryOnlyLog {

    private static final Logger log = LoggerFactory.getLogger(MemoryOnlyLog.class);

    /** An application may make a queue for each request. This bounds the log, and the names that are remembered. */
    private static final int MOST_NAMED = 100;

    private final Set<Structure.Id> named = ConcurrentHashMap.newKeySet();

    boolean hasNamed(Structure.Id id) {
        return named.contains(id);
    }

    boolean isFull() {
        return named.size() >= MOST_NAMED;
    }

    /** @param news structures that have not been named */
    synchronized void found(Inventory news) {
        if (news.structures().isEmpty()) {
            return;
        }
        int room = MOST_NAMED - named.size();
        news.structures().stream().limit(room).map(Structure::id).forEach(named::add);
        log.warn(
                "This member holds data that is in memory only, and is lost when the last member stops: {}. Keep what must survive in a stored map.{}",
                news.summary(room),
                isFull() ? " The log names no further structures, and './grid status --json' lists them all." : "");
    }

    /** Of members that stop at the same time, none knows that it is the last. So the others name what they hold too. */
    void stopping(Inventory held, boolean last) {
        if (held.structures().isEmpty()) {
            return;
        }
        if (last) {
            log.warn(
                    "The last member stops, so this data is lost, because it is in memory only: {}",
                    held.summary(MOST_NAMED));
        } else {
            log.info(
                    "This member stops, and this data survives only in the memory of members that keep running: {}",
                    held.summary(MOST_NAMED));
        }
    }
}
