package io.throughline.member.health;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a few pages by GET and HEAD. Its threads and its queue are few, and a slow caller is cut off. Thread-safe. */
public final class HealthServer implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(HealthServer.class);

    private static final int THREADS = 4;
    private static final int WAITING = 64;
    private static final int SECTION_THREADS = 2;

    private final HttpServer server;
    private final ThreadPoolExecutor threads;
    private final ThreadPoolExecutor sectionThreads;
    private final Map<String, Supplier<Page>> pages;

    private HealthServer(HttpServer server, Map<String, Supplier<Page>> pages) {
        this.server = server;
        this.pages = Map.copyOf(pages);
        this.threads = threads(THREADS, "health-http-");
        this.sectionThreads = threads(SECTION_THREADS, "health-section-");
        server.setExecutor(threads);
        server.createContext("/", exchange -> answer(exchange, this::page));
    }

    private static ThreadPoolExecutor threads(int most, String name) {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor threads =
                new ThreadPoolExecutor(most, most, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING), task -> {
                    Thread thread = new Thread(task, name + number.incrementAndGet());
                    thread.setDaemon(true);
                    return thread;
                });
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /**
     * @param pages by path; each is asked on the server's threads and must answer at once
     * @throws IOException if the address can't be listened on
     */
    public static HealthServer start(InetSocketAddress address, Map<String, Supplier<Page>> pages) throws IOException {
        limitSlowCallers();
        HealthServer health = new HealthServer(HttpServer.create(address, 16), pages);
        health.server.start();
        return health;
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
    public void serveBelow(String path, Function<URI, Page> pages) {
        server.createContext(path, exchange -> {
            if (isCalledByAnotherName(exchange)) {
                answer(
                        exchange,
                        uri -> new Page(
                                403,
                                "text/plain",
                                "This port listens on loopback. Open it as localhost or 127.0.0.1.\n"));
                return;
            }
            try {
                sectionThreads.execute(() -> answer(exchange, pages));
            } catch (RejectedExecutionException tooMany) {
                answer(exchange, uri -> new Page(503, "text/plain", "Too many requests are waiting. Try again.\n"));
            }
        });
    }

    private boolean isCalledByAnotherName(HttpExchange exchange) {
        String host = exchange.getRequestHeaders().getFirst("Host");
        return server.getAddress().getAddress().isLoopbackAddress()
                && host != null
                && !LOOPBACK.matcher(host).matches();
    }

    /** Four callers that send nothing would else hold the four threads for ever. The JDK reads these once, in seconds. */
    private static void limitSlowCallers() {
        for (String limit : new String[] {"sun.net.httpserver.maxReqTime", "sun.net.httpserver.maxRspTime"}) {
            if (System.getProperty(limit) == null) {
                System.setProperty(limit, "5");
            }
        }
    }

    private static void answer(HttpExchange exchange, Function<URI, Page> pages) {
        try (exchange) {
            send(exchange, page(exchange, pages));
        } catch (IOException e) {
            log.debug("{} went away", exchange.getRemoteAddress(), e);
        }
    }

    private static Page page(HttpExchange exchange, Function<URI, Page> pages) {
        String method = exchange.getRequestMethod();
        if (!method.equals("GET") && !method.equals("HEAD")) {
            exchange.getResponseHeaders().set("Allow", "GET, HEAD");
            return new Page(405, "text/plain", "only GET and HEAD\n");
        }
        try {
            return pages.apply(exchange.getRequestURI());
        } catch (RuntimeException e) {
            log.warn("{} failed", exchange.getRequestURI().getPath(), e);
            return new Page(500, "text/plain", "failed, see the member's log\n");
        }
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

    private static void send(HttpExchange exchange, Page page) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", page.contentType() + "; charset=utf-8");
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        page.headers().forEach(exchange.getResponseHeaders()::set);
        byte[] body = page.bytes();
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(page.status(), -1);
        } else {
            exchange.sendResponseHeaders(page.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    public InetSocketAddress address() {
        return server.getAddress();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
        sectionThreads.shutdown();
    }
}
