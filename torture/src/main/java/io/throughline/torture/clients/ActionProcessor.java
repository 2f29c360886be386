package io.throughline.torture.clients;

import com.hazelcast.map.EntryProcessor;
import io.throughline.torture.format.KeyTexts;
import io.throughline.torture.format.ValueTexts;
import io.throughline.torture.history.Action;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An ordinary entry processor, with Hazelcast's default backup processor. It does what is asked for each key, and returns that with
 * what it found. Members have this class because their class path is that of {@code ./grid}.
 */
record ActionProcessor(Map<String, Action> actions, ValueTexts values)
        implements EntryProcessor<Object, Object, Action> {

    private static final long serialVersionUID = 1;

    @Override
    public Action process(Map.Entry<Object, @Nullable Object> entry) {
        String key = KeyTexts.text(entry.getKey());
        Action asked = Objects.requireNonNull(actions.get(key), key);
        String found = ValueTexts.text(entry.getValue());
        if (asked instanceof Action.Get) {
            return new Action.Get(found);
        } else if (asked instanceof Action.Put put) {
            entry.setValue(values.value(put.value()));
            return asked;
        } else if (asked instanceof Action.Remove) {
            entry.setValue(null);
            return asked;
        } else if (asked instanceof Action.Swap swap) {
            entry.setValue(values.value(swap.value()));
            return new Action.Swap(found, swap.value());
        } else if (asked instanceof Action.ReplaceIfSame replace) {
            boolean same = Objects.equals(found, replace.expected());
            if (same) {
                entry.setValue(values.value(replace.value()));
            }
            return replace.answered(same);
        } else if (asked instanceof Action.Increment) {
            long counted = Increment.after(found);
            entry.setValue(values.value(Long.toString(counted)));
            return new Action.Increment(counted);
        }
        throw new IllegalArgumentException("an entry processor can't do " + asked);
    }
}
