package io.throughline.mapstore.feature.security;

import com.hazelcast.client.AuthenticationException;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import java.util.concurrent.TimeUnit;

/** Answers a client's request in Hazelcast's place. Thread-safe. */
record Answers(NodeEngineImpl engine) {

    /** Hazelcast drops what it has not sent when a connection closes. */
    private static final long LAST_WORDS_MILLIS = 250;

    /** A busy member may need longer to send, so it waits that long up to so many times. */
    private static final int LAST_WORDS_WAITS = 20;

    /** Work for one of Hazelcast's client threads. */
    @FunctionalInterface
    interface Task extends MessageTask {
        @Override
        default boolean isManagementTask() {
            return false;
        }
    }

    void fail(ClientMessage request, Connection connection, Exception error) {
        error.setStackTrace(new StackTraceElement[0]);
        connection.write(engine.getNode()
                .getClientEngine()
                .getExceptionFactory()
                .createExceptionMessage(error)
                .setCorrelationId(request.getCorrelationId()));
    }

    /** Refuses a caller that has not logged in, and closes its connection. */
    void turnAway(ClientMessage request, Connection connection, String reason) {
        long answered = System.currentTimeMillis();
        fail(
                request,
                connection,
                new AuthenticationException(new RefusedException(ErrorCode.ACCESS_DENIED, reason, null).getMessage()));
        closeAfterWrite(connection, answered, LAST_WORDS_WAITS);
    }

    private void closeAfterWrite(Connection connection, long answered, int waits) {
        Runnable close = () -> {
            if (connection.lastWriteTimeMillis() < answered && waits > 1) {
                closeAfterWrite(connection, answered, waits - 1);
            } else {
                connection.close("it has not logged in", null);
            }
        };
        var unused = engine.getExecutionService().schedule(close, LAST_WORDS_MILLIS, TimeUnit.MILLISECONDS);
    }
}
