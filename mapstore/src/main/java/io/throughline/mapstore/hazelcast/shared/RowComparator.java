package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.util.comparators.ValueComparator;
import com.hazelcast.map.impl.MapContainer;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.row.ExpectedRow;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Compares the values of a user's table by their fields ({@link ExpectedRow}), and those of other maps by their bytes. Thread-safe. */
public record RowComparator(MapContainer map) implements ValueComparator {

    @Override
    public boolean isEqual(@Nullable Object expected, @Nullable Object found, SerializationService serialization) {
        return expected != null
                && found != null
                && matching(serialization.toData(expected)).test(serialization.toData(found));
    }

    public Predicate<Data> matching(Data expected) {
        List<Column> columns = StoreArguments.of(map).store().typedColumns();
        if (columns.isEmpty()) {
            return expected::equals;
        }
        ExpectedRow row = new ExpectedRow(columns, readable(expected));
        return found -> expected.equals(found) || row.matches(readable(found));
    }

    /** Any other value is no row, and stays serialized because the member may lack its class. */
    private Object readable(Data value) {
        SerializationService serialization =
                map.getMapServiceContext().getNodeEngine().getSerializationService();
        if (value.isCompact()) {
            return Serialization.asRecord(serialization, value);
        }
        return value.isJson() ? serialization.toObject(value) : value;
    }
}
