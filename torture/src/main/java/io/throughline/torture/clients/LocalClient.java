package io.throughline.torture.clients;

import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Request;
import java.util.List;

/** A client in this JVM. */
public final class LocalClient implements TortureClient {

    private final int number;
    private final ClientKind kind;
    private final TimedCalls calls;
    private final Runnable end;

    /** @param end closes what the calls go through */
    public LocalClient(int number, ClientKind kind, GridCalls calls, RunClock clock, Runnable end) {
        this.number = number;
        this.kind = kind;
        this.calls = new TimedCalls(calls, clock);
        this.end = end;
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public ClientKind kind() {
        return kind;
    }

    @Override
    public Answer perform(Request request) {
        return calls.perform(request);
    }

    @Override
    public List<Answer> pipeline(List<Request> burst) {
        return calls.pipeline(burst);
    }

    @Override
    public void close() {
        end.run();
    }
}
