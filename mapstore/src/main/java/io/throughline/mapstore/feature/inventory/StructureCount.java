package io.throughline.mapstore.feature.inventory;

import com.hazelcast.ringbuffer.impl.RingbufferService;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.inventory.Inventory;
import io.throughline.mapstore.inventory.Structure;
import io.throughline.mapstore.inventory.Structure.Kind;
import io.throughline.mapstore.inventory.Structure.Storage;
import io.throughline.mapstore.store.MemberCore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One pass over the structures in a member's memory. It counts the entries of the partitions that the member owns. Stateless.
 *
 * <p><b>Invariant.</b> It changes nothing, deserializes nothing, and waits for no partition thread. That rules out the proxies, which
 * create what they name, and miss what only a transaction has used. It also rules out the {@code size} of a queue's, list's or set's
 * container, which rebuilds a promoted backup and so may only run on the partition's thread (5.7.0, {@code QueueContainer.getItemQueue}).
 * The count reads their fields instead. A count can therefore be a moment old.
 */
final class StructureCount {

    private static final Logger log = LoggerFactory.getLogger(StructureCount.class);

    private StructureCount() {}

    /** @param wanted is asked before a structure's entries are counted */
    static Inventory take(MemberCore core, BiPredicate<Structure.Id, Storage> wanted) {
        NodeEngineImpl engine = core.member().engine();
        OwnedPartitions owned = OwnedPartitions.of(engine);
        Tally tally = new Tally(wanted);
        MapCounts maps = new MapCounts(engine, owned, tally);
        CollectionCounts collections = new CollectionCounts(engine, owned, tally);
        TaskCounts tasks = new TaskCounts(engine, owned, tally);
        List<String> gaps = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            try {
                switch (kind) {
                    case MAP -> maps.maps(core);
                    case MULTIMAP -> maps.multimaps();
                    case REPLICATED_MAP -> maps.replicatedMaps();
                    case JCACHE -> maps.caches();
                    case QUEUE -> collections.queues();
                    case LIST -> collections.lists();
                    case SET -> collections.sets();
                    case RINGBUFFER -> collections.ringbuffers(kind, "");
                    case RELIABLE_TOPIC -> collections.ringbuffers(kind, RingbufferService.TOPIC_RB_PREFIX);
                    case PN_COUNTER -> collections.counters();
                    case CARDINALITY_ESTIMATOR -> collections.estimators();
                    case SCHEDULED_EXECUTOR -> tasks.scheduledExecutors();
                    case DURABLE_EXECUTOR -> tasks.durableExecutors();
                }
            } catch (RuntimeException | LinkageError e) {
                log.debug("Each {} is left out of the inventory", kind.label(), e);
                gaps.add("a member cannot read any " + kind.label() + " (" + e + ")");
            }
        }
        return new Inventory(tally.structures(), gaps);
    }
}
