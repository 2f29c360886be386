package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.DataSerializable;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks an owner to clear some keys, because Hazelcast's {@code clear} takes no keys. It travels as the processor of an
 * {@code executeOnKeys}, whose steps the owner replaces ({@code Clearing}). Each deleted key has an answer.
 *
 * <p>Members of other releases look this class up by its name, so it must stay in this package.
 */
public sealed class ClearKeys implements EntryProcessor<Object, @Nullable Object, Boolean>, DataSerializable {

    private static final long serialVersionUID = 1;

    /** Runs only on an owner that keeps the map in memory only. */
    @Override
    public Boolean process(Map.Entry<Object, @Nullable Object> entry) {
        entry.setValue(null);
        return true;
    }

    @Override
    public void writeData(ObjectDataOutput out) {}

    @Override
    public void readData(ObjectDataInput in) {}

    /** Clears locked keys too, as {@code destroy} does. */
    public static final class LockedToo extends ClearKeys {
        private static final long serialVersionUID = 1;
    }
}
