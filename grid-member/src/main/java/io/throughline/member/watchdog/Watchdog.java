package io.throughline.member.watchdog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.throughline.mapstore.common.Daemons;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.math.BigDecimal;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a shell that kills this process once it is frozen and the other members have expelled it. The kernel then closes its sockets. A
 * Java client (5.7.0) keeps its connection to a removed member, so the calls that it has sent would otherwise wait for its heartbeat
 * timeout of 60 s. No promise about data depends on the watchdog.
 *
 * <p>A freeze alone is no reason to kill, because nobody is expelled if most members are frozen. The evidence is that a majority of the
 * members have closed all their connections to this one, which the kernel notes even for a frozen process. So the member keeps telling the
 * shell through a pipe which sockets lead to which member. The shell looks at them only when the pipe is silent, and ends when it closes.
 *
 * <p>A member that has died has closed its connections too, and counts like one that has expelled this member. In both cases, this member
 * has lost its majority.
 */
public final class Watchdog {

    private static final Logger log = LoggerFactory.getLogger(Watchdog.class);
    private static final Duration BETWEEN_SIGNS = Duration.ofMillis(250);

    private Watchdog() {}

    /**
     * Returns at once, and logs a warning if there can be no watchdog. Never call this in an application's process.
     *
     * @param majority the majority of the configured number of members
     * @param peers returns the sockets that lead to each other member of the cluster
     */
    public static void start(Duration maxSilence, int majority, Supplier<List<List<Socket>>> peers) {
        Daemons.start("watchdog", () -> {
            try {
                feed(startShell(maxSilence), new SignOfLife(majority), peers);
            } catch (IOException e) {
                log.warn(
                        "This member has no watchdog: {}. If the member freezes, calls that Java clients have sent to it"
                                + " wait for the client's heartbeat timeout",
                        e.getMessage());
            }
        });
    }

    private static Process startShell(Duration maxSilence) throws IOException {
        List<Path> tables = SocketTable.files();
        if (tables.isEmpty()) {
            throw new IOException("it needs Linux's /proc/net/tcp");
        }
        // The script is in a variable, so that it does not fill the output of ps.
        List<String> command = new ArrayList<>(List.of("bash", "-c", "eval \"$SCRIPT\"", "throughline-watchdog"));
        command.add(Long.toString(ProcessHandle.current().pid()));
        command.add(BigDecimal.valueOf(maxSilence.toMillis(), 3)
                .stripTrailingZeros()
                .toPlainString());
        tables.forEach(table -> command.add(table.toString()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(Redirect.INHERIT);
        // Variables such as BASH_ENV and SHELLOPTS would change what the shell does.
        builder.environment().keySet().retainAll(Set.of("PATH"));
        try (InputStream script = Objects.requireNonNull(Watchdog.class.getResourceAsStream("watchdog.sh"))) {
            builder.environment().put("SCRIPT", new String(script.readAllBytes(), UTF_8));
        }
        Process shell = builder.start();
        try (BufferedReader output = shell.inputReader(UTF_8)) {
            String answer = Objects.requireNonNullElse(output.readLine(), "its shell has ended");
            if (!answer.equals("ready")) {
                throw new IOException(answer);
            }
        }
        return shell;
    }

    /** Any failure of this thread closes the pipe, so that the shell does not take it for a freeze. */
    private static void feed(Process shell, SignOfLife sign, Supplier<List<List<Socket>>> peers) throws IOException {
        try (OutputStream pipe = shell.getOutputStream()) {
            send(sign.line(peers.get()), pipe);
            log.info("The watchdog (pid {}) kills this member if it is expelled while it is frozen", shell.pid());
            while (true) {
                LockSupport.parkNanos(BETWEEN_SIGNS.toNanos());
                send(sign.line(peers.get()), pipe);
            }
        } catch (IOException e) {
            throw new IOException("its shell has ended", e);
        }
    }

    private static void send(String line, OutputStream pipe) throws IOException {
        pipe.write(line.getBytes(UTF_8));
        pipe.flush();
    }
}
