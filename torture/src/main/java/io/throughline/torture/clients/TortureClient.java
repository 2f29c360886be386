package io.throughline.torture.clients;

import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Request;
import java.util.List;

/** One client of the grid. Thread-safe. A resilient client is given one operation or one burst at a time on a key. */
public interface TortureClient extends AutoCloseable {

    /** Another one after each restart, as a client that was restarted remembers nothing. */
    int number();

    ClientKind kind();

    /** Returns when the outcome is known, or it is known that it stays unknown. Never throws for what the grid does. */
    Answer perform(Request request);

    /** Sends all calls from one thread before it waits for any, and returns their answers in the same order. Only Java clients can. */
    default List<Answer> pipeline(List<Request> burst) {
        throw new UnsupportedOperationException("a client of the kind " + kind() + " sends no bursts");
    }

    /** What has no answer yet ends as unknown. */
    @Override
    void close();
}
