package io.throughline.torture.clients;

import com.hazelcast.map.MapInterceptor;
import io.throughline.torture.format.ValueTexts;
import io.throughline.torture.history.Masks;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Stands for an interceptor that encrypts. */
record MaskInterceptor(ValueTexts values) implements MapInterceptor {

    @Override
    public @Nullable Object interceptPut(@Nullable Object before, @Nullable Object value) {
        return changed(value, Masks::mask);
    }

    @Override
    public @Nullable Object interceptGet(@Nullable Object stored) {
        return changed(stored, Masks::unmask);
    }

    private @Nullable Object changed(@Nullable Object value, UnaryOperator<String> change) {
        String text = ValueTexts.text(value);
        return text == null ? null : values.value(change.apply(text));
    }

    @Override
    public Object interceptRemove(Object stored) {
        return stored;
    }

    @Override
    public void afterGet(Object value) {}

    @Override
    public void afterPut(Object value) {}

    @Override
    public void afterRemove(Object value) {}

    /** Hazelcast knows an interceptor by this number, and an enum's own differs from member to member. */
    @Override
    public int hashCode() {
        return values.name().hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MaskInterceptor interceptor && interceptor.values == values;
    }
}
