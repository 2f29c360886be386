package io.throughline.mapstore.feature.events;

import com.hazelcast.internal.serialization.DataSerializerHook;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.DataSerializableFactory;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.operationservice.ReadonlyOperation;
import io.throughline.mapstore.hazelcast.access.NoticeMessage;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.shared.MapListeners;
import io.throughline.mapstore.hazelcast.shared.MissingInterceptors;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.store.GridMapStore;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Brings a notice to its partition's owner. It waits in the queue of its map and partition, so no write of a member comes between its look
 * at the rows and its events. It changes neither memory nor rows, and waits for no lock. Its answer says whether the map has listeners.
 */
public final class NoticeOperation extends MapOperation implements ReadonlyOperation, MissingInterceptors.NotNeeded {

    /** Hazelcast finds this class as a service. */
    public static final class Hook implements DataSerializerHook {

        @Override
        public int getFactoryId() {
            return FACTORY_ID;
        }

        @Override
        public DataSerializableFactory createFactory() {
            return id -> id == CLASS_ID ? new NoticeOperation(new NoticeMessage("", 0, new byte[0])) : null;
        }
    }

    /** It is in the same free range as that of {@code PlainOperations}. */
    private static final int FACTORY_ID = -1_953_000_030;

    private static final int CLASS_ID = 1;

    private byte[] body;
    private boolean heard;

    NoticeOperation(NoticeMessage notice) {
        super(notice.map());
        this.body = notice.body();
    }

    static CompletableFuture<Boolean> invoke(NodeEngine engine, NoticeMessage notice) {
        return engine.getOperationService()
                .createInvocationBuilder(MapService.SERVICE_NAME, new NoticeOperation(notice), notice.partition())
                .<Boolean>invoke()
                .toCompletableFuture();
    }

    @Override
    public Step<?> getStartingStep() {
        return RoutedStep.choosing(
                state -> heard =
                        recordStore instanceof GridRecordStore && MapListeners.hearWrites(getNodeEngine(), name),
                () -> heard ? readAndPublish() : UtilSteps.FINAL_STEP);
    }

    private Step<?> readAndPublish() {
        Announcement announcement = new Announcement(mapContainer, getPartitionId());
        return RoutedStep.waiting(
                () -> announcement.read(notices(), new NoticeMessage(name, getPartitionId(), body).changes()),
                () -> RoutedStep.step(
                        state -> announcement.publish(notices(), getCallerAddress()), UtilSteps.FINAL_STEP));
    }

    private MapNotices notices() {
        return ((GridMapStore) StoreArguments.of(mapContainer).store()).map().feature(MapNotices.class);
    }

    @Override
    public Object getResponse() {
        return heard;
    }

    @Override
    protected void writeInternal(ObjectDataOutput out) throws IOException {
        super.writeInternal(out);
        out.writeByteArray(body);
    }

    @Override
    protected void readInternal(ObjectDataInput in) throws IOException {
        super.readInternal(in);
        body = Objects.requireNonNull(in.readByteArray());
    }

    @Override
    public int getFactoryId() {
        return FACTORY_ID;
    }

    @Override
    public int getClassId() {
        return CLASS_ID;
    }
}
