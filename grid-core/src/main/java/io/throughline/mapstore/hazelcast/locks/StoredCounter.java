package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.core.IFunction;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.IAtomicLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

/** A counter, whose state is a decimal number. Thread-safe. */
final class StoredCounter extends StoredObject implements IAtomicLong {

    StoredCounter(ObjectName name, Register register) {
        super(CPSubsystem.ATOMIC_LONG, name, register);
    }

    private static Function<String, Change<Long>> returningNew(LongUnaryOperator function) {
        return state -> {
            long next = function.applyAsLong(Long.parseLong(state));
            return new Change<>(Long.toString(next), next);
        };
    }

    private static Function<String, Change<Long>> returningOld(LongUnaryOperator function) {
        return state -> {
            long old = Long.parseLong(state);
            return new Change<>(Long.toString(function.applyAsLong(old)), old);
        };
    }

    private static Function<String, Change<Boolean>> comparing(long expected, long update) {
        return state -> Long.parseLong(state) == expected
                ? new Change<>(Long.toString(update), true)
                : new Change<>(state, false);
    }

    private static <R> Function<String, Change<R>> reading(IFunction<Long, R> function) {
        return state -> new Change<>(state, function.apply(Long.parseLong(state)));
    }

    @Override
    public long get() {
        return register.change(reading(value -> value));
    }

    @Override
    public CompletionStage<Long> getAsync() {
        return register.changeAsync(reading(value -> value));
    }

    @Override
    public void set(long update) {
        register.change(returningOld(value -> update));
    }

    @Override
    public CompletionStage<Void> setAsync(long update) {
        return register.changeAsync(returningOld(value -> update)).thenAccept(old -> {});
    }

    @Override
    public long getAndSet(long update) {
        return register.change(returningOld(value -> update));
    }

    @Override
    public CompletionStage<Long> getAndSetAsync(long update) {
        return register.changeAsync(returningOld(value -> update));
    }

    @Override
    public boolean compareAndSet(long expected, long update) {
        return register.change(comparing(expected, update));
    }

    @Override
    public CompletionStage<Boolean> compareAndSetAsync(long expected, long update) {
        return register.changeAsync(comparing(expected, update));
    }

    @Override
    public long addAndGet(long delta) {
        return register.change(returningNew(value -> value + delta));
    }

    @Override
    public CompletionStage<Long> addAndGetAsync(long delta) {
        return register.changeAsync(returningNew(value -> value + delta));
    }

    @Override
    public long getAndAdd(long delta) {
        return register.change(returningOld(value -> value + delta));
    }

    @Override
    public CompletionStage<Long> getAndAddAsync(long delta) {
        return register.changeAsync(returningOld(value -> value + delta));
    }

    @Override
    public long incrementAndGet() {
        return register.change(returningNew(value -> value + 1));
    }

    @Override
    public CompletionStage<Long> incrementAndGetAsync() {
        return register.changeAsync(returningNew(value -> value + 1));
    }

    @Override
    public long getAndIncrement() {
        return register.change(returningOld(value -> value + 1));
    }

    @Override
    public CompletionStage<Long> getAndIncrementAsync() {
        return register.changeAsync(returningOld(value -> value + 1));
    }

    @Override
    public long decrementAndGet() {
        return register.change(returningNew(value -> value - 1));
    }

    @Override
    public CompletionStage<Long> decrementAndGetAsync() {
        return register.changeAsync(returningNew(value -> value - 1));
    }

    @Override
    public long getAndDecrement() {
        return register.change(returningOld(value -> value - 1));
    }

    @Override
    public CompletionStage<Long> getAndDecrementAsync() {
        return register.changeAsync(returningOld(value -> value - 1));
    }

    @Override
    public void alter(IFunction<Long, Long> function) {
        register.change(returningOld(function::apply));
    }

    @Override
    public CompletionStage<Void> alterAsync(IFunction<Long, Long> function) {
        return register.changeAsync(returningOld(function::apply)).thenAccept(old -> {});
    }

    @Override
    public long alterAndGet(IFunction<Long, Long> function) {
        return register.change(returningNew(function::apply));
    }

    @Override
    public CompletionStage<Long> alterAndGetAsync(IFunction<Long, Long> function) {
        return register.changeAsync(returningNew(function::apply));
    }

    @Override
    public long getAndAlter(IFunction<Long, Long> function) {
        return register.change(returningOld(function::apply));
    }

    @Override
    public CompletionStage<Long> getAndAlterAsync(IFunction<Long, Long> function) {
        return register.changeAsync(returningOld(function::apply));
    }

    @Override
    public <R> R apply(IFunction<Long, R> function) {
        return register.change(reading(function));
    }

    @Override
    public <R> CompletionStage<R> applyAsync(IFunction<Long, R> function) {
        return register.changeAsync(reading(function));
    }

    @Override
    public void destroy() {
        set(0);
    }
}
