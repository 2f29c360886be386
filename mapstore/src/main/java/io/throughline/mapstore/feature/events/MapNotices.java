package io.throughline.mapstore.feature.events;

import com.hazelcast.cluster.Member;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.batch.PendingWrite;
import io.throughline.mapstore.hazelcast.access.NoticeMessage;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.shared.MapListeners;
import io.throughline.mapstore.internal.RowChange;
import io.throughline.mapstore.internal.RowChange.Kind;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.table.RowAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** What one map's owner remembers between notices: the writes that it has published, and the keys whose last event may be wrong. Thread-safe. */
final class MapNotices implements MapFeature {

    /** The notice of the row's own write usually comes sooner, and then no event is published twice. */
    private static final Duration WAIT_FOR_NOTICE = Duration.ofMillis(500);

    /** A row that cannot be read is asked for more and more seldom, down to this. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    /** @param correction has no value, so its event shows the row */
    private record Doubt(RowChange correction, int partition, Duration pause) {}

    private final MemberCore core;
    private final NodeEngineImpl engine;
    private final MapWiring map;
    private final Set<Long> published;
    private final Map<Data, Doubt> doubts = new ConcurrentHashMap<>();

    MapNotices(MemberCore core, MapWiring map, Set<Long> published) {
        this.core = core;
        this.engine = core.member().engine();
        this.map = map;
        this.published = published;
    }

    /** Such a write gets no event, although it may take effect until its cutoff. */
    @Override
    public void outcomeUnknown(Object key, int partition, boolean reported) {
        if (!reported && MapListeners.hearWrites(engine, map.table().map())) {
            RowChange correction = correction(engine.toData(Serialization.forHazelcast(key)), Kind.UNKNOWN);
            Duration cutoff = core.config().connections().socketTimeout().plusSeconds(1);
            later(new Doubt(correction, partition, cutoff), () -> true);
        }
    }

    /** A stored attempt gets the event of its set, so the notice of its fallback must not add one. */
    @Override
    public void storeEnded(PendingWrite write) {
        Attempt attempt = write.row().attempt();
        if (attempt == null || !MapListeners.hearWrites(engine, map.table().map())) {
            return;
        }
        if (write.outcome() == null) {
            published.add(attempt.id());
            write.row().overwritten().stream()
                    .filter(earlier -> write.rejectionOf(earlier) == null)
                    .forEach(earlier -> published.add(earlier.id()));
        } else {
            // A set is repeated if it has failed between its store and its event.
            published.remove(attempt.id());
        }
    }

    boolean hasPublished(long id) {
        return published.contains(id);
    }

    void notePublished(long id) {
        published.add(id);
    }

    /** @param key as the store takes it */
    boolean isKey(Object key, int partition) {
        try {
            map.address(Verb.PUT, key, partition);
            return true;
        } catch (RefusedException unfit) {
            return false;
        }
    }

    /** Converts a notice's value. It returns null if there is none, or if a put of it would be refused. */
    @Nullable
    Object valueOf(Object key, int partition, @Nullable Object bytes) {
        if (bytes == null) {
            return null;
        }
        RowAddress row = map.address(Verb.PUT, key, partition);
        try {
            Object value = map.value(row, row.table().valueType().column().fromCopy((byte[]) bytes));
            row.check(value);
            return value;
        } catch (RefusedException unfit) {
            return null;
        }
    }

    /** Notes that the key's last event matches its row. */
    void settle(Data key) {
        doubts.remove(key);
    }

    /**
     * Has the row published soon, unless a notice settles the key before that.
     *
     * @param kind what the event is called if the row has a value
     * @param cause the id of the change that has left the doubt
     */
    void doubt(Data key, int partition, Kind kind, long cause) {
        Doubt earlier = doubts.get(key);
        Duration pause = earlier != null && earlier.correction().id() == cause ? longer(earlier) : WAIT_FOR_NOTICE;
        doubt(new Doubt(correction(key, kind), partition, pause));
    }

    private void doubt(Doubt doubt) {
        Data key = (Data) doubt.correction().key();
        doubts.put(key, doubt);
        later(doubt, () -> doubt.equals(doubts.get(key)));
    }

    private static Duration longer(Doubt doubt) {
        return Collections.min(List.of(doubt.pause().multipliedBy(2), LONGEST_WAIT));
    }

    private static RowChange correction(Data key, Kind kind) {
        return new RowChange(key, ThreadLocalRandom.current().nextLong(), kind, null, null);
    }

    private void later(Doubt doubt, BooleanSupplier stillOpen) {
        if (engine.isRunning()) {
            var unused = engine.getExecutionService()
                    .schedule(
                            () -> {
                                if (stillOpen.getAsBoolean()) {
                                    correct(doubt, stillOpen);
                                }
                            },
                            doubt.pause().toMillis(),
                            TimeUnit.MILLISECONDS);
        }
    }

    /** The partition may have moved, so the correction travels as a notice. */
    private void correct(Doubt doubt, BooleanSupplier stillOpen) {
        Data key = (Data) doubt.correction().key();
        Member owner = core.member()
                .hazelcast()
                .getPartitionService()
                .getPartition(key)
                .getOwner();
        if (owner != null && owner.getAttribute(NoticeMessage.ATTRIBUTE) == null) {
            doubts.remove(key, doubt);
            return;
        }
        NoticeMessage notice =
                NoticeMessage.of(map.table().map(), doubt.partition(), List.of(doubt.correction()), engine::toData);
        var unused = NoticeOperation.invoke(engine, notice)
                .whenCompleteAsync(
                        (heard, failure) -> {
                            if (failure == null) {
                                doubts.remove(key, doubt);
                            } else {
                                later(doubt, stillOpen);
                            }
                        },
                        Runnable::run);
    }
}
