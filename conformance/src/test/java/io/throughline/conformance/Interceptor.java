package io.throughline.conformance;

import com.hazelcast.map.IMap;
import com.hazelcast.map.MapInterceptor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The interceptors of the differential test. Each changes the value, so one call too many or too few shows in an answer. */
enum Interceptor {
    NONE,

    /** It stands for encryption: a put wraps the text in brackets, and a get unwraps it. */
    BRACKETS,

    /** It makes the results of a put and of a remove depend on the old value that it was given. */
    OLD_VALUES;

    void addTo(IMap<?, ?> map, Values values) {
        if (this != NONE) {
            map.addInterceptor(new Changing(this == BRACKETS, values));
        }
    }

    private record Changing(boolean brackets, Values values) implements MapInterceptor {

        @Override
        public @Nullable Object interceptPut(@Nullable Object old, @Nullable Object value) {
            String mark =
                    old == null ? "new" : Integer.toHexString(values.textOf(old).hashCode() & 0xff);
            return changed(value, text -> brackets ? "<" + text + ">" : text + "/" + mark);
        }

        @Override
        public @Nullable Object interceptGet(@Nullable Object value) {
            return brackets ? changed(value, text -> text.replaceFirst("^<(.*)>$", "$1")) : null;
        }

        @Override
        public @Nullable Object interceptRemove(@Nullable Object value) {
            return brackets ? null : changed(value, text -> text + "/removed");
        }

        private @Nullable Object changed(@Nullable Object value, UnaryOperator<String> change) {
            return value == null ? null : values.of(change.apply(values.textOf(value)));
        }

        @Override
        public void afterGet(Object value) {}

        @Override
        public void afterPut(Object value) {}

        @Override
        public void afterRemove(Object value) {}
    }
}
