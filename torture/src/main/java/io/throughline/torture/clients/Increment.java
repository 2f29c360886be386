package io.throughline.torture.clients;

import com.hazelcast.map.EntryProcessor;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds one to a decimal number, where absent counts as 0. Members find this class on their class path, which is that of
 * {@code ./grid}.
 *
 * <p>It has a backup processor of its own, which sets the owner's result. {@link ActionProcessor} has the default one.
 */
final class Increment implements EntryProcessor<String, String, Long> {

    private static final long serialVersionUID = 1;

    private long counted;

    static long after(@Nullable String number) {
        return number == null ? 1 : Long.parseLong(number) + 1;
    }

    @Override
    public Long process(Map.Entry<String, @Nullable String> entry) {
        counted = after(entry.getValue());
        entry.setValue(Long.toString(counted));
        return counted;
    }

    @Override
    public EntryProcessor<String, String, Long> getBackupProcessor() {
        return new SetTo(Long.toString(counted));
    }

    private record SetTo(String value) implements EntryProcessor<String, String, Long> {

        private static final long serialVersionUID = 1;

        @Override
        public @Nullable Long process(Map.Entry<String, String> entry) {
            entry.setValue(value);
            return null;
        }
    }
}
