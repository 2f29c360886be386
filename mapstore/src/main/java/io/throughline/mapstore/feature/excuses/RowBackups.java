package io.throughline.mapstore.feature.excuses;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.map.impl.MapDataSerializerHook;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.impl.responses.Response;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.shared.MessageHeaders;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the backups that only bring a copy of a row up to date. All others are the only second home of what they carry: locks,
 * transactions, {@code putTransient} and the structures that are not stored. Thread-safe.
 */
final class RowBackups {

    /** The bits of an object's first byte, as {@code DataSerializableHeader} has them. */
    private static final int IDENTIFIED = 1;

    private static final int VERSIONED = 2;

    private final InternalSerializationService serialization;
    private final MapServiceContext maps;
    private final MessageHeaders headers;

    RowBackups(NodeEngineImpl engine) {
        this.serialization = (InternalSerializationService) engine.getSerializationService();
        this.maps = engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext();
        this.headers = MessageHeaders.of(engine.getNode());
    }

    /** Hazelcast passes the operation itself if a map has one backup, and its bytes if the map has more. */
    boolean includes(int partition, @Nullable Operation operation, @Nullable Data serialized) {
        String map = serialized != null
                ? mapOf(serialized)
                : operation instanceof MapOperation known && changesCopies(known.getClassId()) ? known.getName() : null;
        // With read-backup-data, a backup serves its copies without having been promoted.
        return map != null
                && maps.getExistingRecordStore(partition, map) instanceof GridRecordStore records
                && !records.getMapContainer().getMapConfig().isReadBackupData();
    }

    private static boolean changesCopies(int type) {
        return type == MapDataSerializerHook.PUT_BACKUP
                || type == MapDataSerializerHook.PUT_ALL_BACKUP
                || type == MapDataSerializerHook.REMOVE_BACKUP
                || type == MapDataSerializerHook.MULTIPLE_ENTRY_BACKUP
                || type == MapDataSerializerHook.EVICT_BACKUP;
    }

    /** Every identified object begins as a response does: with its factory and its type. Two bytes of the cluster's version may follow. */
    private @Nullable String mapOf(Data serialized) {
        byte[] bytes = serialized.toByteArray();
        if (!headers.hasFactory(bytes, MapDataSerializerHook.F_ID)
                || (bytes[Response.OFFSET_IDENTIFIED] & IDENTIFIED) == 0
                || !changesCopies(headers.type(bytes))) {
            return null;
        }
        try {
            int version = (bytes[Response.OFFSET_IDENTIFIED] & VERSIONED) == 0 ? 0 : 2;
            Header header = new Header();
            header.readData(serialization.createObjectDataInput(bytes, Response.OFFSET_CALL_ID + version));
            return header.map;
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Reads a map's operation as far as the map's name, which spares a copy of the value. */
    private static final class Header extends Operation {

        private @Nullable String map;

        @Override
        protected void readInternal(ObjectDataInput in) throws IOException {
            map = in.readString();
        }
    }
}
