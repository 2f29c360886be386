package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A Chromium without a window, and one page in it, which it is told about by the DevTools protocol. */
final class Browser implements AutoCloseable {

    /** Debian's name, and others'. */
    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome");

    private final ObjectMapper json = new ObjectMapper();
    private final AtomicInteger calls = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> waiting = new ConcurrentHashMap<>();
    private final Path log;
    private final Process process;
    private final WebSocket socket;

    /** @param folder for its profile, in which nothing is yet */
    Browser(Path folder, URI page) {
        this(folder, page, "");
    }

    /** @param trustedKey the SHA-256 of a server's public key in Base64, or an empty text */
    Browser(Path folder, URI page, String trustedKey) {
        log = folder.resolve("log");
        Path port = folder.resolve("profile/DevToolsActivePort");
        try {
            process = new ProcessBuilder(
                            executable(),
                            "--headless",
                            "--no-sandbox",
                            "--disable-gpu",
                            "--no-first-run",
                            "--disable-background-networking",
                            "--disable-component-update",
                            "--disable-sync",
                            "--ignore-certificate-errors-spki-list=" + trustedKey,
                            "--user-data-dir=" + folder.resolve("profile"),
                            "--enable-logging=stderr",
                            "--remote-debugging-port=0",
                            page.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            await().until(() -> Files.exists(port) && Files.readAllLines(port).size() == 2);
            URI pages =
                    URI.create("http://127.0.0.1:" + Files.readAllLines(port).get(0) + "/json/list");
            JsonNode opened = await().until(
                            () -> json.readTree(pages.toURL().openStream()).path(0),
                            first -> first.has("webSocketDebuggerUrl"));
            socket = HttpClient.newHttpClient()
                    .newWebSocketBuilder()
                    .buildAsync(URI.create(opened.path("webSocketDebuggerUrl").asText()), new Answers())
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String executable() {
        String found = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(directory -> NAMES.stream().map(name -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElse("");
        assumeTrue(!found.isEmpty(), "no Chromium to show the console with");
        return found;
    }

    private final class Answers implements WebSocket.Listener {

        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                try {
                    JsonNode answer = json.readTree(text.toString());
                    CompletableFuture<JsonNode> call =
                            waiting.remove(answer.path("id").asInt());
                    if (call != null) {
                        call.complete(answer);
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                text.setLength(0);
            }
            from.request(1);
            return CompletableFuture.completedFuture(null);
        }
    }

    private JsonNode call(String method, ObjectNode parameters) {
        int id = calls.incrementAndGet();
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        waiting.put(id, answer);
        ObjectNode call = json.createObjectNode().put("id", id).put("method", method);
        socket.sendText(call.set("params", parameters).toString(), true).join();
        return answer.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** What this script's last expression is, as a text. Its names are its own. */
    String run(String script) {
        JsonNode answer = call("Runtime.evaluate", json.createObjectNode().put("expression", "{" + script + "}"))
                .path("result");
        if (answer.has("exceptionDetails")) {
            throw new AssertionError(answer);
        }
        return answer.path("result").path("value").asText();
    }

    /** What can be read in the first element that matches this CSS selector. */
    String text(String selector) {
        return run("document.querySelector('" + selector + "').innerText");
    }

    /** What the page's scripts complained of. */
    List<String> complaints() {
        try (Stream<String> lines = Files.lines(log)) {
            // Chromium's own pages complain, too.
            return lines.filter(line -> line.contains("CONSOLE") && line.contains("source: http"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        socket.abort();
        // Chromium's other processes outlive the first, and would write into the profile while the test deletes it.
        List<ProcessHandle> others = process.descendants().toList();
        process.destroy();
        process.onExit().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
        others.forEach(ProcessHandle::destroyForcibly);
        // A dead orphan counts as alive until it is reaped, which some containers never do, but it has no command.
        await().until(() ->
                others.stream().allMatch(other -> other.info().command().isEmpty()));
    }
}
