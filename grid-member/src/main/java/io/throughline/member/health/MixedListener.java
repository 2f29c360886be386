package io.throughline.member.health;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.common.PeriodicTask;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the connections of the health port. On a secure member it speaks HTTP and HTTPS on that one port, which the JDK's server cannot.
 * The first byte tells them apart.
 *
 * <p>No caller can keep a probe waiting. Each connection has its own thread, one request and a deadline. When all places are taken, the
 * address with the most connections loses its oldest one. Thread-safe.
 */
final class MixedListener implements AutoCloseable {

    static final int MOST_CONNECTIONS = 128;

    private static final Logger log = LoggerFactory.getLogger(MixedListener.class);

    /** The type of the record with which every TLS client begins (RFC 8446, section 5.1). No HTTP method begins with this byte. */
    private static final int TLS_HANDSHAKE = 22;

    private static final Duration FOR_THE_REQUEST = Duration.ofSeconds(10);
    private static final Duration FOR_THE_ANSWER = Duration.ofSeconds(15);
    private static final int SWEEP_MILLIS = 250;

    private final ServerSocket server;
    private final @Nullable SSLContext tls;
    private final Function<Request, CompletableFuture<Page>> pages;
    private final Semaphore places = new Semaphore(MOST_CONNECTIONS);

    /** The oldest comes first. */
    private final List<Visit> visits = new CopyOnWriteArrayList<>();

    /** @param tls null for a member without security */
    MixedListener(InetSocketAddress address, @Nullable SSLContext tls, Function<Request, CompletableFuture<Page>> pages)
            throws IOException {
        this.tls = tls;
        this.pages = pages;
        this.server = new ServerSocket();
        try {
            server.setSoTimeout(SWEEP_MILLIS);
            server.bind(address, 4 * MOST_CONNECTIONS);
        } catch (IOException e) {
            server.close();
            throw e;
        }
        Daemons.start("health-accept", this::acceptUntilClosed);
    }

    private void acceptUntilClosed() {
        PeriodicTask task = new PeriodicTask("accepts connections on the health port", server::isClosed);
        while (!server.isClosed()) {
            task.run(this::acceptNext);
        }
        visits.forEach(Visit::end);
    }

    private void acceptNext() {
        visits.stream().filter(Visit::isOverdue).forEach(Visit::end);
        try {
            admit(new Visit(server.accept()));
        } catch (SocketTimeoutException nobodyCame) {
            // It is time to look at the deadlines.
        } catch (IOException e) {
            log.debug("The health port could not take a connection", e);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(SWEEP_MILLIS));
        }
    }

    private void admit(Visit visit) {
        if (!places.tryAcquire()) {
            visits.stream()
                    .collect(Collectors.groupingBy(other -> other.from, LinkedHashMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .max(Comparator.comparingInt(List::size))
                    .ifPresent(ofOneAddress -> ofOneAddress.get(0).end());
            places.acquireUninterruptibly();
        }
        visits.add(visit);
        Daemons.start("health-http", visit::serve);
    }

    /** One connection. */
    private final class Visit {

        private final Socket socket;
        private final InetAddress from;
        private final CompletableFuture<Page> ended = new CompletableFuture<>();
        private volatile Deadline deadline = Deadline.after(FOR_THE_REQUEST);

        Visit(Socket socket) {
            this.socket = socket;
            this.from = socket.getInetAddress();
        }

        boolean isOverdue() {
            return deadline.hasPassed();
        }

        void serve() {
            try {
                socket.setTcpNoDelay(true);
                byte[] first = socket.getInputStream().readNBytes(1);
                InputStream consumed = new ByteArrayInputStream(first);
                if (first.length == 0 || first[0] != TLS_HANDSHAKE) {
                    answer(socket, new SequenceInputStream(consumed, socket.getInputStream()));
                } else if (tls == null) {
                    // The caller would otherwise wait for the handshake until the deadline.
                    HttpSyntax.write(socket.getOutputStream(), Page.text(400, "This port has no TLS."), true);
                    socket.shutdownOutput();
                } else {
                    SSLSocket encrypted = (SSLSocket) tls.getSocketFactory().createSocket(socket, consumed, true);
                    encrypted.setSSLParameters(tls.getDefaultSSLParameters());
                    answer(encrypted, encrypted.getInputStream());
                }
                // Closing with unread bytes would reset the connection, and the caller could lose the answer.
                socket.getInputStream().skipNBytes(HttpSyntax.LONGEST_HEAD);
            } catch (IOException e) {
                log.trace("The connection from {} has ended", from, e);
            } catch (RuntimeException e) {
                log.debug("The request from {} got no answer", from, e);
            } finally {
                end();
                places.release();
            }
        }

        private void answer(Socket connection, InputStream in) throws IOException {
            try {
                Request request = HttpSyntax.read(new BufferedInputStream(in), from, connection instanceof SSLSocket);
                deadline = Deadline.after(FOR_THE_ANSWER);
                Page page = pages.apply(request)
                        .applyToEither(ended, Function.identity())
                        .join();
                HttpSyntax.write(
                        connection.getOutputStream(), page, !request.method().equals("HEAD"));
            } catch (ProtocolException malformed) {
                HttpSyntax.write(
                        connection.getOutputStream(), Page.text(400, String.valueOf(malformed.getMessage())), true);
            }
            connection.shutdownOutput();
        }

        /** Frees the thread, whatever it waits for. It closes the socket below TLS, because that never blocks. */
        void end() {
            visits.remove(this);
            ended.cancel(false);
            closeQuietly(socket);
        }
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            log.debug("A socket of the health port could not be closed", e);
        }
    }

    InetSocketAddress address() {
        return (InetSocketAddress) server.getLocalSocketAddress();
    }

    @Override
    public void close() {
        closeQuietly(server);
    }
}
