package io.throughline.torture.clients;

import com.hazelcast.map.EntryProcessor;
import io.throughline.torture.format.ValueTexts;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds one to a decimal number, where absent counts as 0. Members find this class on their class path, which is that of
 * {@code ./grid}.
 *
 * <p>It has a backup processor of its own, which sets the owner's result. {@link ActionProcessor} has the default one.
 */
final class Increment implements EntryProcessor<Object, Object, Long> {

    private static final long serialVersionUID = 1;

    private final ValueTexts values;
    private long counted;

    Increment(ValueTexts values) {
        this.values = values;
    }

    static long after(@Nullable String number) {
        return number == null ? 1 : Long.parseLong(number) + 1;
    }

    @Override
    public Long process(Map.Entry<Object, @Nullable Object> entry) {
        counted = after(ValueTexts.text(entry.getValue()));
        entry.setValue(values.value(Long.toString(counted)));
        return counted;
    }

    @Override
    public EntryProcessor<Object, Object, Long> getBackupProcessor() {
        return new SetTo(Long.toString(counted), values);
    }

    private record SetTo(String text, ValueTexts values) implements EntryProcessor<Object, Object, Long> {

        private static final long serialVersionUID = 1;

        @Override
        public @Nullable Long process(Map.Entry<Object, Object> entry) {
            entry.setValue(values.value(text));
            return null;
        }
    }
}
