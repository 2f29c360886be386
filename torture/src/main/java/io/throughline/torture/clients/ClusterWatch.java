package io.throughline.torture.clients;

import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.partition.MigrationListener;
import com.hazelcast.partition.MigrationState;
import com.hazelcast.partition.ReplicaMigrationEvent;
import io.throughline.torture.history.ClusterChanges;

/** Notes the migrations and the changes of membership of which a client hears. Thread-safe. */
public record ClusterWatch(ClusterChanges changes, RunClock clock) implements MembershipListener, MigrationListener {

    /** Returns the changes, which grow until the client is shut down. */
    public static ClusterChanges start(HazelcastInstance client, RunClock clock) {
        ClusterWatch watch = new ClusterWatch(new ClusterChanges(), clock);
        client.getCluster().addMembershipListener(watch);
        client.getPartitionService().addMigrationListener(watch);
        return watch.changes();
    }

    @Override
    public void memberRemoved(MembershipEvent event) {
        changes.lostMember(clock.now());
    }

    @Override
    public void memberAdded(MembershipEvent event) {
        changes.moved(clock.now());
    }

    @Override
    public void migrationStarted(MigrationState state) {
        changes.moved(clock.now());
    }

    @Override
    public void migrationFinished(MigrationState state) {
        changes.moved(clock.now());
    }

    @Override
    public void replicaMigrationCompleted(ReplicaMigrationEvent event) {
        changes.moved(clock.now());
    }

    @Override
    public void replicaMigrationFailed(ReplicaMigrationEvent event) {
        changes.moved(clock.now());
    }
}
