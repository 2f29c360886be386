package io.throughline.mapstore.hazelcast.correction.cluster;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.partition.InternalPartition;
import com.hazelcast.internal.partition.MigrationEndpoint;
import com.hazelcast.internal.partition.MigrationInfo;
import com.hazelcast.internal.partition.PartitionMigrationEvent;
import com.hazelcast.internal.partition.PartitionReplica;
import com.hazelcast.internal.partition.impl.InternalPartitionImpl;
import com.hazelcast.internal.partition.impl.MigrationInterceptor;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.spi.impl.operationexecutor.OperationExecutor;
import io.throughline.mapstore.hazelcast.Hang;
import io.throughline.mapstore.hazelcast.PatchedNode;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two members with two partitions, whose puts would wait ten minutes for a backup that is dropped. */
class MovingPartitionsTest {

    private final String cluster = UUID.randomUUID().toString();
    private final List<Node> nodes = new ArrayList<>();
    private final Hang hang = new Hang();
    private Duration backupTimeout = Duration.ofMinutes(10);
    private final Node first = join(new Config());

    @AfterEach
    void end() {
        hang.close();
        nodes.forEach(node -> node.hazelcastInstance.getLifecycleService().terminate());
    }

    @Test
    void backups_wait_in_their_order_until_the_old_owner_knows_that_it_is_a_backup() {
        Node second = join(new Config().setLiteMember(true));
        first.partitionService.setMigrationInterceptor(new MigrationInterceptor() {
            @Override
            public void onMigrationCommit(MigrationParticipant participant, MigrationInfo migration) {
                if (migration.getDestinationNewReplicaIndex() == 0) {
                    hang.run();
                }
            }
        });
        var unused = CompletableFuture.runAsync(second.clusterService::promoteLocalLiteMember);
        assertThat(hang.begun).succeedsWithin(PATIENCE);
        int key = keyOf(second);
        until(() -> !partition(second, key).isMigrating());

        // Hazelcast skips a backup that is older than the partition's last one, whatever its key.
        int neighbour = keysOf(second).skip(1).findFirst().orElseThrow();
        var puts = List.of(put(second, key, "older"), put(second, neighbour, "newer"));
        assertWaits(puts.get(0));
        hang.close();

        puts.forEach(put -> assertThat(put).succeedsWithin(PATIENCE));
        assertThat(copy(first, key)).isEqualTo("older");
        assertThat(copy(first, neighbour)).isEqualTo("newer");
    }

    @Test
    void a_backup_that_a_migration_has_overtaken_is_acknowledged() {
        Node second = joinAndShare();
        int key = keyOf(first);
        var put = putWhileBackupHangs(second, key);

        var unused = CompletableFuture.runAsync(first.clusterService::demoteLocalDataMember);
        until(() -> partition(first, key).isMigrating() && executor(second).getPriorityQueueSize() > 0);
        assertWaits(put);
        hang.close();

        assertThat(put).succeedsWithin(PATIENCE);
        assertThat(copy(second, key)).isEqualTo("written");
    }

    @Test
    void a_member_that_has_no_copy_any_more_acknowledges() {
        Node second = joinAndShare();
        int key = keyOf(first);
        var put = putWhileBackupHangs(second, key);

        var unused = CompletableFuture.runAsync(second.clusterService::demoteLocalDataMember);
        until(() -> partition(second, key).getReplica(1) == null);
        hang.close();

        assertThat(put).succeedsWithin(PATIENCE);
    }

    @Test
    void a_copy_that_lacks_the_write_does_not_acknowledge_it() throws Exception {
        Node second = joinAndShare();
        int key = keyOf(first);

        swapReplicas(second, key, 0, 1);
        var put = put(first, key, "written");
        assertWaits(put);
        swapReplicas(second, key, 0, 1);

        assertThat(put).succeedsWithin(PATIENCE);
        assertThat(copy(second, key)).isEqualTo("written");
    }

    @Test
    void a_backup_that_never_fits_is_left_to_hazelcast_after_the_backup_timeout() throws Exception {
        backupTimeout = Duration.ofMillis(100);
        Node second = joinAndShare();
        int key = keyOf(first);
        swapReplicas(second, key, 0, 1);
        var runner = executor(second)
                .getPartitionOperationRunners()[partition(second, key).getPartitionId()];
        long before = runner.executedOperationsCount();

        var put = put(first, key, "written");

        until(() -> runner.executedOperationsCount() > before);
        assertWaits(put);
    }

    @Test
    void a_backup_that_has_moved_down_takes_what_was_sent_to_its_old_place() throws Exception {
        Node second = joinAndShare();
        int key = keyOf(first);

        swapReplicas(second, key, 1, 2);
        assertThat(put(first, key, "written")).succeedsWithin(PATIENCE);
        assertThat(copy(second, key)).isEqualTo("written");

        swapReplicas(second, key, 2, 3);
        assertThat(put(first, key, "past the map's two backups")).succeedsWithin(PATIENCE);
        assertThat(copy(second, key)).isEqualTo("written");
    }

    @Test
    void an_owner_hears_of_a_migration_before_the_next_one_is_done() {
        Node second = joinAndShare();
        first.clusterService.demoteLocalDataMember();
        until(() -> !first.partitionService.hasOnGoingMigration());
        CompletableFuture<Integer> moved = new CompletableFuture<>();
        first.partitionService.setMigrationInterceptor(new MigrationInterceptor() {
            @Override
            public void onMigrationStart(MigrationParticipant participant, MigrationInfo migration) {
                if (participant == MigrationParticipant.MASTER && !moved.complete(migration.getPartitionId())) {
                    hang.run();
                }
            }
        });

        first.clusterService.promoteLocalLiteMember();

        assertThat(hang.begun).succeedsWithin(PATIENCE);
        until(() -> !second.partitionService.getPartition(moved.join()).isMigrating());
    }

    /** As where the member list is behind the partition table. */
    @Test
    void a_promoted_backup_does_not_take_its_own_writes_for_the_old_owners() throws Exception {
        Node second = joinAndShare();
        int key = keyOf(first);
        int id = partition(second, key).getPartitionId();
        HeldBackups backups = second.getNodeEngine().getService(HeldBackups.SERVICE_NAME);
        backups.beforeMigration(
                new PartitionMigrationEvent(MigrationEndpoint.DESTINATION, id, 1, 0, UUID.randomUUID()));
        swapReplicas(second, key, 0, 1);
        var unused = put(second, key, "its own");

        assertWaits(put(first, key, "written"));
    }

    private Node join(Config config) {
        config.setClusterName(cluster);
        config.getMapConfig("kv").setBackupCount(2);
        config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        var known = config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true);
        nodes.forEach(
                node -> known.addMember("127.0.0.1:" + node.getThisAddress().getPort()));
        var member = PatchedNode.start(
                config.setProperty("hazelcast.socket.bind.any", "false")
                        .setProperty("hazelcast.wait.seconds.before.join", "0")
                        .setProperty("hazelcast.partition.count", "2")
                        .setProperty("hazelcast.partition.max.parallel.migrations", "1")
                        .setProperty("hazelcast.partition.table.send.interval", "600")
                        .setProperty("hazelcast.partition.backup.sync.interval", "600")
                        .setProperty(
                                "hazelcast.operation.backup.timeout.millis", Long.toString(backupTimeout.toMillis()))
                        .setProperty("hazelcast.operation.thread.count", "1"),
                Set.of());
        member.getMap("kv").clear();
        Node node = ((HazelcastInstanceProxy) member).getOriginal().node;
        nodes.add(node);
        return node;
    }

    private Node joinAndShare() {
        Node second = join(new Config());
        until(() -> !second.partitionService
                        .getMemberPartitions(second.getThisAddress())
                        .isEmpty()
                && first.hazelcastInstance.getPartitionService().isClusterSafe());
        return second;
    }

    private CompletableFuture<Void> putWhileBackupHangs(Node backup, int key) {
        executor(backup).executeOnPartitionThreads(hang);
        hang.begun.join();
        return put(first, key, "written");
    }

    /** Returns when the owner has it. */
    private static CompletableFuture<Void> put(Node owner, int key, String value) {
        var map = owner.hazelcastInstance.getMap("kv");
        var put = map.setAsync(key, value).toCompletableFuture();
        until(() -> value.equals(map.get(key)));
        return put;
    }

    /** In this member's table alone. */
    private static void swapReplicas(Node node, int key, int one, int other) throws ReflectiveOperationException {
        InternalPartition partition = partition(node, key);
        PartitionReplica[] replicas = partition.getReplicasCopy();
        replicas[one] = partition.getReplica(other);
        replicas[other] = partition.getReplica(one);
        PrivateFields.set(InternalPartitionImpl.class, "replicas", partition, replicas);
    }

    private static Object copy(Node node, int key) {
        MapService maps = node.getNodeEngine().getService(MapService.SERVICE_NAME);
        return node.getNodeEngine()
                .toObject(maps.getMapServiceContext()
                        .getRecordStore(partition(node, key).getPartitionId(), "kv")
                        .getRecord(node.getNodeEngine().toData(key))
                        .getValue());
    }

    private static int keyOf(Node owner) {
        return keysOf(owner).findFirst().orElseThrow();
    }

    private static IntStream keysOf(Node owner) {
        return IntStream.range(0, 100).filter(key -> partition(owner, key).isLocal());
    }

    private static InternalPartition partition(Node node, int key) {
        return node.partitionService.getPartition(node.partitionService.getPartitionId(key));
    }

    private static OperationExecutor executor(Node node) {
        return node.getNodeEngine().getOperationService().getOperationExecutor();
    }

    private static void assertWaits(CompletableFuture<?> put) {
        await().pollDelay(Duration.ofMillis(300)).until(() -> true);
        assertThat(put).isNotDone();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10)).until(condition);
    }
}
