package io.throughline.mapstore.feature.feed;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.operation.PutTransientOperation;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.expiry.ExpirySystem;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.hook.ContextHook.MapPartition;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import org.jspecify.annotations.Nullable;

/** The record store of a map with {@code keep-for}. */
@SuppressWarnings("rawtypes") // as Hazelcast's
final class KeptRecordStore extends GridRecordStore {

    private final KeptMap kept;

    KeptRecordStore(MapPartition place, KeptMap kept) {
        super(place);
        this.kept = kept;
    }

    KeptMap kept() {
        return kept;
    }

    /** Hazelcast's constructor calls this, before {@link #kept} is set. */
    @Override
    protected ExpirySystem createExpirySystem(MapContainer map) {
        return new KeptExpiry(this, map);
    }

    @Override
    protected @Nullable Route route(@Nullable Route usual, State state) {
        return state.getOperation() instanceof PutTransientOperation
                ? step -> RoutedStep.step(KeptRecordStore::refuseTransient, null)
                : usual;
    }

    private static void refuseTransient(State state) {
        throw new UnsupportedOperationException(
                "Map '" + state.getOperation().getName()
                        + "' refuses putTransient, because it has keep-for and would serve that value in place of the row's. Use set.");
    }

    @Override
    public void accessRecord(Data key, Record record, long now) {
        super.accessRecord(key, record, now);
        ((KeptExpiry) expirySystem).used(key, now);
    }

    /** Kept entries all end at about the same time, so those that were used longest ago leave first. */
    @Override
    public long evictionRank(Data key) {
        return expirySystem.getExpiryMetadata(key) instanceof KeptExpiry.Times times
                ? times.usedMillis()
                : super.evictionRank(key);
    }
}
