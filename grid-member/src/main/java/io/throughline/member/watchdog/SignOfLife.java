package io.throughline.member.watchdog;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.throughline.mapstore.common.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Composes the lines that a member sends to its watchdog. The watchdog takes a socket that is missing from the kernel's tables for closed,
 * so a line names only members whose sockets have all been seen there. Not thread-safe.
 */
final class SignOfLife {

    private static final Logger log = LoggerFactory.getLogger(SignOfLife.class);
    private static final Duration SEARCH_AGAIN_AFTER = Duration.ofSeconds(10);

    private final int configuredMajority;
    private Set<Socket> searched = Set.of();
    private Map<Socket, String> inodes = Map.of();
    private Deadline nextSearch = Deadline.after(SEARCH_AGAIN_AFTER);
    private boolean warned;

    SignOfLife(int configuredMajority) {
        this.configuredMajority = configuredMajority;
    }

    /** @param peers the sockets that lead to each other member of the cluster */
    String line(List<List<Socket>> peers) {
        Set<Socket> sockets = peers.stream().flatMap(List::stream).collect(toSet());
        if (!sockets.equals(searched)) {
            search(sockets);
        } else if (inodes.size() < sockets.size() && nextSearch.hasPassed()) {
            search(sockets);
            if (inodes.size() < sockets.size() && !warned) {
                warned = true;
                log.warn(
                        "The watchdog may miss an expulsion, because /proc/net does not show all connections to other members");
            }
        }
        // A cluster can have more members than its configuration says.
        int majority = Math.max(configuredMajority, (peers.size() + 1) / 2 + 1);
        return peers.stream()
                .filter(peer -> !peer.isEmpty() && inodes.keySet().containsAll(peer))
                .map(peer -> peer.stream().map(inodes::get).collect(joining("|")))
                .collect(joining(" ", "majority " + majority + " ", "\n"));
    }

    private void search(Set<Socket> sockets) {
        searched = sockets;
        nextSearch = Deadline.after(SEARCH_AGAIN_AFTER);
        try {
            inodes = SocketTable.inodesOf(sockets);
        } catch (IOException | UncheckedIOException e) {
            inodes = Map.of(); // The process may be out of file descriptors for a while.
            log.debug("The tables of sockets cannot be read", e);
        }
    }
}
