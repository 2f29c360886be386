package io.throughline.localpostgres;

import io.throughline.localpostgres.internal.SilentPort;
import io.throughline.localpostgres.replication.LiveNode;
import io.throughline.localpostgres.replication.LiveShard;
import java.util.List;

/**
 * A node that behaves as if its machine had lost power: it answers nothing on open connections, and its port answers no SYN. A watch
 * leaves it alone until this is closed. For one thread.
 */
public final class Silence implements AutoCloseable {

    private final LiveShard shard;
    private final LiveNode node;
    private SilentPort port;

    private Silence(LiveShard shard, LiveNode node, SilentPort port) {
        this.shard = shard;
        this.node = node;
        this.port = port;
    }

    static Silence of(LiveShard shard, LiveNode node) {
        shard.leaveAlone(node);
        try {
            node.postmaster().pause();
            return new Silence(
                    shard, node, SilentPort.ofFrozenServer(node.snapshot().port()));
        } catch (RuntimeException e) {
            node.postmaster().resume();
            shard.watchAgain(node);
            throw e;
        }
    }

    /**
     * If the node is the primary, ends its processes and promotes a standby. Its port refuses connections during the
     * promotion, and is then silent again.
     *
     * @throws LocalPostgresException with {@code NOT_SAFE} where acknowledged writes could be lost: the node is started again, and is
     *     no longer silent
     */
    public void failOver() {
        if (node.role() == Role.PRIMARY) {
            port.close();
            failOverUnwatched();
            // Only now, because a failover that is refused starts the node on this port again.
            port = SilentPort.take(port.port());
        }
    }

    /** A watch would take the standby that is being promoted for a primary that does not answer, and replace it as well. */
    private void failOverUnwatched() {
        List<LiveNode> watched =
                shard.nodes().stream().filter(other -> !shard.rests(other)).toList();
        watched.forEach(shard::leaveAlone);
        try {
            shard.failOver();
        } finally {
            watched.forEach(shard::watchAgain);
        }
    }

    /**
     * After {@link #failOver}, starts the node again as a primary that does not know of its successor. No standby follows it, so it
     * answers reads and acknowledges no write.
     *
     * @throws LocalPostgresException if the node was not replaced, or cannot be started
     */
    public void revive() {
        port.close();
        node.startAsFormerPrimary();
    }

    /** Frees the port and hands the node back to the watch. Without a watch, a node that was replaced needs {@link LocalShards#start}. */
    @Override
    public void close() {
        port.close();
        node.postmaster().resume();
        shard.watchAgain(node);
    }
}
