package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.IFunction;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.IAtomicReference;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.Serialized;
import java.util.Base64;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A reference, whose state is its serialized value in Base64. As in Hazelcast, values are equal if their bytes are. Thread-safe. */
@SuppressWarnings("NullAway") // Hazelcast's interface allows null for every E.
final class StoredReference<E> extends StoredObject implements IAtomicReference<E> {

    static final String NULL = "-";

    private final Serialization serialization;

    StoredReference(ObjectName name, Register register, Serialization serialization) {
        super(CPSubsystem.ATOMIC_REFERENCE, name, register);
        this.serialization = serialization;
    }

    private String encode(E value) {
        if (value == null) {
            return NULL;
        }
        byte[] bytes = serialization.serialize(value).bytes();
        if (bytes.length > LocksMap.MAX_REFERENCE_BYTES) {
            throw new HazelcastException("[REFUSED VALUE_TOO_LARGE] The value for '" + this + "' has " + bytes.length
                    + " bytes, and a reference takes at most " + LocksMap.MAX_REFERENCE_BYTES
                    + ". Put it into a map instead.");
        }
        return Base64.getEncoder().encodeToString(bytes);
    }

    @SuppressWarnings("unchecked") // The application chooses the type, as for a map.
    private E decode(String state) {
        return state.equals(NULL)
                ? null
                : (E) serialization.deserialize(
                        new Serialized(Base64.getDecoder().decode(state)));
    }

    /** The value is serialized at once, because the caller may change it after an asynchronous call. */
    private <R> Function<String, Change<R>> setting(E update, Function<String, R> resultOfOld) {
        String next = encode(update);
        return state -> new Change<>(next, resultOfOld.apply(state));
    }

    private Function<String, Change<Boolean>> comparing(E expected, E update) {
        String old = encode(expected);
        String next = encode(update);
        return state -> state.equals(old) ? new Change<>(next, true) : new Change<>(state, false);
    }

    private Function<String, Change<E>> returningNew(IFunction<E, E> function) {
        return state -> {
            E next = function.apply(decode(state));
            return new Change<>(encode(next), next);
        };
    }

    private Function<String, Change<E>> returningOld(IFunction<E, E> function) {
        return state -> new Change<>(encode(function.apply(decode(state))), decode(state));
    }

    private <R> Function<String, Change<R>> reading(IFunction<E, R> function) {
        return state -> new Change<>(state, function.apply(decode(state)));
    }

    @Override
    public E get() {
        return register.change(reading(value -> value));
    }

    @Override
    public CompletionStage<E> getAsync() {
        return register.changeAsync(reading(value -> value));
    }

    @Override
    public void set(E update) {
        register.change(setting(update, old -> old));
    }

    @Override
    public CompletionStage<Void> setAsync(E update) {
        return register.changeAsync(setting(update, old -> old)).thenAccept(old -> {});
    }

    @Override
    public E getAndSet(E update) {
        return register.change(setting(update, this::decode));
    }

    @Override
    public CompletionStage<E> getAndSetAsync(E update) {
        return register.changeAsync(setting(update, this::decode));
    }

    @Override
    public boolean compareAndSet(E expected, E update) {
        return register.change(comparing(expected, update));
    }

    @Override
    public CompletionStage<Boolean> compareAndSetAsync(E expected, E update) {
        return register.changeAsync(comparing(expected, update));
    }

    @Override
    public boolean contains(E value) {
        return register.change(comparing(value, value));
    }

    @Override
    public CompletionStage<Boolean> containsAsync(E value) {
        return register.changeAsync(comparing(value, value));
    }

    @Override
    public boolean isNull() {
        return register.change(comparing(null, null));
    }

    @Override
    public CompletionStage<Boolean> isNullAsync() {
        return register.changeAsync(comparing(null, null));
    }

    @Override
    public void clear() {
        register.change(setting(null, old -> old));
    }

    @Override
    public CompletionStage<Void> clearAsync() {
        return register.changeAsync(setting(null, old -> old)).thenAccept(old -> {});
    }

    @Override
    public void alter(IFunction<E, E> function) {
        register.change(returningNew(function));
    }

    @Override
    public CompletionStage<Void> alterAsync(IFunction<E, E> function) {
        return register.changeAsync(returningNew(function)).thenAccept(old -> {});
    }

    @Override
    public E alterAndGet(IFunction<E, E> function) {
        return register.change(returningNew(function));
    }

    @Override
    public CompletionStage<E> alterAndGetAsync(IFunction<E, E> function) {
        return register.changeAsync(returningNew(function));
    }

    @Override
    public E getAndAlter(IFunction<E, E> function) {
        return register.change(returningOld(function));
    }

    @Override
    public CompletionStage<E> getAndAlterAsync(IFunction<E, E> function) {
        return register.changeAsync(returningOld(function));
    }

    @Override
    public <R> R apply(IFunction<E, R> function) {
        return register.change(reading(function));
    }

    @Override
    public <R> CompletionStage<R> applyAsync(IFunction<E, R> function) {
        return register.changeAsync(reading(function));
    }

    @Override
    public void destroy() {
        clear();
    }
}
