package io.throughline.torture.clients;

import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.cp.IAtomicLong;
import com.hazelcast.cp.lock.FencedLock;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.Request;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Adds counters and fenced locks to a client's maps. A request's key is their name. The thread that takes a lock must release it. */
public record CounterAndLockCalls(
        GridCalls maps, Function<String, IAtomicLong> counters, Function<String, FencedLock> locks)
        implements GridCalls {

    private static final long WAIT_SECONDS = 1;

    /** These calls retry, so a refusal among the causes says nothing about their earlier tries. */
    static boolean isRefusal(RuntimeException failure) {
        return !(failure instanceof IndeterminateOperationStateException)
                && String.valueOf(failure.getMessage()).contains("[REFUSED");
    }

    @Override
    public Done call(Request request) {
        return request.call().usesCpSubsystem()
                ? new Done(Map.of(request.key(), perform(request.key(), request.action())), false)
                : maps.call(request);
    }

    private Action perform(String name, Action action) {
        if (action instanceof Action.TryLock) {
            return new Action.TryLock(locks.apply(name).tryLockAndGetFence(WAIT_SECONDS, TimeUnit.SECONDS));
        }
        if (action instanceof Action.Unlock) {
            locks.apply(name).unlock();
            return action;
        }
        IAtomicLong counter = counters.apply(name);
        return action instanceof Action.Increment
                ? new Action.Increment(counter.incrementAndGet())
                : new Action.Get(Long.toString(counter.get()));
    }

    @Override
    public Supplier<Done> send(Request request) {
        return maps.send(request);
    }

    @Override
    public boolean mayGoDirectly() {
        return maps.mayGoDirectly();
    }
}
