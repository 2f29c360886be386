package io.throughline.bench.compare.peers;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.DataSerializable;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds one to a counter that is stored as decimal text. Stateless. */
public final class Increment implements EntryProcessor<String, String, String>, DataSerializable {

    /** The key of the benchmark's only counter. */
    public static final String KEY = "counter";

    /** Returns the value that follows. An absent counter is zero. */
    public static String next(@Nullable String count) {
        return Long.toString(count == null ? 1 : Long.parseLong(count) + 1);
    }

    @Override
    public String process(Map.Entry<String, String> entry) {
        String count = next(entry.getValue());
        entry.setValue(count);
        return count;
    }

    @Override
    public void writeData(ObjectDataOutput out) {}

    @Override
    public void readData(ObjectDataInput in) {}
}
