package io.throughline.cli.local;

import com.hazelcast.client.config.ClientConfig;
import io.throughline.cli.client.Caller;
import io.throughline.cli.client.GridClients;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState.Phase;
import io.throughline.cli.source.ClusterName;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.Progress;
import io.throughline.mapstore.config.ShardConfig;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * A whole grid on this machine: PostgreSQL shards and members in JVMs of their own, for {@code ./grid up}, for benchmarks
 * and for tests. What ends isn't started again by itself; {@code up} adds a watch for that. Thread-safe.
 *
 * <pre>{@code
 * try (LocalGrid grid = LocalGrid.start(LocalGridConfig.in(folder))) {
 *     HazelcastInstance client = HazelcastClient.newHazelcastClient(grid.clientConfig());
 * }
 * }</pre>
 */
public final class LocalGrid implements AutoCloseable {

    private final GridParts parts;
    private final AtomicBoolean closed = new AtomicBoolean();

    private LocalGrid(GridParts parts) {
        this.parts = parts;
    }

    /**
     * Returns when every member is ready: joined, safe, every shard writable. Members that an earlier process left behind
     * in this folder are stopped first.
     *
     * @throws CommandFailed with the cause and the way out; nothing that was started keeps running
     */
    public static LocalGrid start(LocalGridConfig config) {
        return start(config, () -> false);
    }

    /** @param cancelled looked at between steps; once true, what was started is stopped and CommandFailed thrown */
    public static LocalGrid start(LocalGridConfig config, BooleanSupplier cancelled) {
        return new LocalGrid(new GridStart(config, cancelled).run());
    }

    public GridDirectory directory() {
        return parts.directory();
    }

    /** @throws IllegalStateException if the grid is in front of an existing PostgreSQL, and so runs no servers */
    public LocalShards shards() {
        return parts.ownShards();
    }

    /** Starts three servers for a new shard, which {@code ShardChanges} can then add to the grid. Open watches look after them. */
    public ShardConfig startServers(String shard) {
        return parts.startServers(shard);
    }

    /** Stops the servers of a shard that has left the grid, and deletes their data. */
    public void deleteServers(String shard) {
        parts.deleteServers(shard);
    }

    /** In the order of their names; some may have ended. */
    public List<MemberProcess> members() {
        return parts.members().all();
    }

    /** @throws IllegalArgumentException if there is no such member */
    public MemberProcess member(String name) {
        return parts.members().named(name);
    }

    /**
     * Starts a member that has ended, at the address that it had. Doesn't wait until it is ready.
     *
     * @throws IllegalStateException if it runs
     */
    public MemberProcess restart(String name) {
        MemberProcess member = parts.members().restart(name);
        remember();
        return member;
    }

    /** Starts members again that have ended, until the watch is closed. */
    public GridWatch watch(Progress progress) {
        return new GridWatch(parts, this::remember, progress);
    }

    /** Lets {@code ./grid restart} reach this grid. */
    public RestartListener listenForRestarts(GridWatch watch, Progress progress) {
        return new RestartListener(parts, watch, progress);
    }

    /** For clients that connect to every member. On a secure grid, they log in as its administrator. */
    public ClientConfig clientConfig() {
        return Caller.OWNER
                .access(directory().throughlineYaml())
                .login()
                .applyTo(GridClients.config(parts.members().addresses()).setClusterName(ClusterName.of(directory())));
    }

    /** Writes grid.json anew if what it says has changed, such as a process id. */
    public void remember() {
        if (!closed.get()) {
            parts.remember(Phase.RUNNING);
        }
    }

    /** Members first, then shards, each in order. Does nothing the second time. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            parts.stop();
        }
    }
}
