package io.throughline.mapstore.hazelcast.correction;

import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.map.impl.operation.steps.engine.StepSupplier;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.CustomStepAwareStorage;
import com.hazelcast.map.impl.recordstore.StorageImpl;
import com.hazelcast.map.impl.recordstore.expiry.ExpirySystem;
import io.throughline.mapstore.hazelcast.hook.StepFields;
import java.util.function.Consumer;

/**
 * Hazelcast's storage for entries, with a hook for {@link Corrections}. Hazelcast asks the storage for additional steps when an
 * operation reaches the head of its queue. That is the one place that every operation passes, whichever client or member made it.
 */
@SuppressWarnings({"rawtypes", "unchecked"}) // as Hazelcast's
final class GridStorage extends StorageImpl<Record> implements CustomStepAwareStorage {

    GridStorage(InMemoryFormat format, ExpirySystem expiry, SerializationService serialization) {
        super(format, expiry, serialization);
    }

    @Override
    public void collectCustomSteps(Consumer<Step> steps) {
        // Some operations ask again before their last step, with another consumer.
        if (steps instanceof StepSupplier supplier) {
            StepFields.setStep(supplier, Corrections.firstStep(StepFields.step(supplier), StepFields.state(supplier)));
        }
    }
}
