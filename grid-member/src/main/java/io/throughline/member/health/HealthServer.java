package io.throughline.member.health;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.common.Daemons;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a few pages by GET and HEAD. Thread-safe. */
public final class HealthServer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(HealthServer.class);

    private static final int THREADS = 4;
    private static final int WAITING = 64;
    private static final int SECTION_THREADS = 2;

    private final ThreadPoolExecutor threads = threads(THREADS, "health-http-");
    private final ThreadPoolExecutor sectionThreads = threads(SECTION_THREADS, "health-section-");
    private final Map<String, BiFunction<URI, Caller, Page>> sections = new ConcurrentHashMap<>();
    private final Map<String, Supplier<Page>> pages;
    private final boolean onLoopback;
    private final MixedListener listener;

    /** What a secure member's port needs. */
    public record Protection(SSLContext tls, PortGuard guard) {}

    private HealthServer(InetSocketAddress address, Map<String, Supplier<Page>> pages, @Nullable Protection protection)
            throws IOException {
        this.pages = Map.copyOf(pages);
        this.onLoopback = !address.isUnresolved() && address.getAddress().isLoopbackAddress();
        this.listener = protection == null
                ? new MixedListener(address, null, request -> answer(request, null))
                : new MixedListener(address, protection.tls(), request -> answer(request, protection.guard()));
    }

    private static ThreadPoolExecutor threads(int most, String name) {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                most,
                most,
                10,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING),
                task -> Daemons.unstarted(name + number.incrementAndGet(), task));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /**
     * @param pages by path; each is asked on the server's threads and must answer at once
     * @throws IOException if the address can't be listened on
     */
    public static HealthServer start(InetSocketAddress address, Map<String, Supplier<Page>> pages) throws IOException {
        return start(address, pages, null);
    }

    /** @param protection null for a member without security */
    public static HealthServer start(
            InetSocketAddress address, Map<String, Supplier<Page>> pages, @Nullable Protection protection)
            throws IOException {
        return new HealthServer(address, pages, protection);
    }

    /** What a browser may call a server on loopback. A page from elsewhere whose name leads here could else read everything. */
    private static final Pattern LOOPBACK =
            Pattern.compile("(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?", Pattern.CASE_INSENSITIVE);

    /**
     * Serves everything below a path, too. These pages may take a second or two, as they are made on threads of their own: health
     * stays quick however many of them are asked for.
     *
     * @param path such as {@code /console}
     * @param pages by the request's URI
     */
    public void serveBelow(String path, BiFunction<URI, Caller, Page> pages) {
        sections.put(path, pages);
    }

    /** The result does not fail. */
    private CompletableFuture<Page> answer(Request request, @Nullable PortGuard guard) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return completedFuture(Page.text(405, "only GET and HEAD").with("Allow", "GET, HEAD"));
        }
        return completedFuture(request)
                .thenCompose(asked -> guard == null
                        ? route(asked, Caller.UNRESTRICTED)
                        : guard.answer(asked, threads, caller -> route(asked, caller)))
                .exceptionally(failure -> failed(request, Objects.requireNonNullElse(failure.getCause(), failure)));
    }

    private CompletableFuture<Page> route(Request request, Caller caller) {
        for (var section : sections.entrySet()) {
            if (request.uri().getPath().startsWith(section.getKey())) {
                return isCalledByAnotherName(request)
                        ? completedFuture(
                                Page.text(403, "This port listens on loopback. Open it as localhost or 127.0.0.1."))
                        : CompletableFuture.supplyAsync(
                                () -> section.getValue().apply(request.uri(), caller), sectionThreads);
            }
        }
        return completedFuture(page(request.uri()));
    }

    /** With TLS, the browser has compared the name with the certificate. */
    private boolean isCalledByAnotherName(Request request) {
        String host = request.header("Host");
        return onLoopback
                && !request.encrypted()
                && host != null
                && !LOOPBACK.matcher(host).matches();
    }

    private static Page failed(Request request, Throwable failure) {
        if (failure instanceof RefusedException refused && refused.code() == ErrorCode.ACCESS_DENIED) {
            return Page.text(403, String.valueOf(refused.getMessage()));
        } else if (failure instanceof RejectedExecutionException) {
            return Page.text(503, "Too many requests are waiting. Try again.");
        }
        log.warn("{} failed", request.uri().getRawPath(), failure);
        return Page.text(500, "failed, see the member's log");
    }

    private Page page(URI uri) {
        Supplier<Page> page = pages.get(uri.getPath());
        return page == null
                ? new Page(
                        404,
                        "text/plain",
                        "This page does not exist. Try one of "
                                + String.join(
                                        ", ", pages.keySet().stream().sorted().toList()) + "\n")
                : page.get();
    }

    public InetSocketAddress address() {
        return listener.address();
    }

    @Override
    public void close() {
        listener.close();
        threads.shutdown();
        sectionThreads.shutdown();
    }
}
