package io.throughline.localpostgres.replication;

import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Node.Condition;
import io.throughline.localpostgres.Shard;
import io.throughline.localpostgres.binaries.Platform;
import io.throughline.localpostgres.folder.GridFolder;
import io.throughline.localpostgres.folder.NodeFolder;
import io.throughline.localpostgres.folder.NodeRecord;
import io.throughline.localpostgres.folder.ShardRecord;
import io.throughline.localpostgres.postmaster.ServerProcesses;

/** Puts together what is remembered of a node and what runs. */
public final class NodeLook {

    private NodeLook() {}

    public static Shard ofAll(GridFolder folder, ShardRecord shard) {
        return new Shard(
                shard.name(),
                shard.nodes().stream()
                        .map(node -> of(shard.name(), node, folder.node(shard.name(), node.name())))
                        .toList());
    }

    static Node of(String shard, NodeRecord remembered, NodeFolder folder) {
        ServerProcesses processes = new ServerProcesses(folder.data(), Platform.current());
        long pid = processes.pid();
        Condition condition = pid == 0 ? Condition.DOWN : processes.paused() ? Condition.PAUSED : Condition.RUNNING;
        return new Node(
                shard,
                remembered.name(),
                Site.HOST,
                remembered.port(),
                remembered.role(),
                condition,
                pid,
                folder.data(),
                folder.log());
    }
}
