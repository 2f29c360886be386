package io.throughline.member.console;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.partition.MigrationListener;
import com.hazelcast.partition.MigrationState;
import com.hazelcast.partition.ReplicaMigrationEvent;
import io.throughline.mapstore.ShardHealth;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The latest things that this member saw happen. Thread-safe. */
public final class Events {

    static final int MOST = 100;

    private static final Logger log = LoggerFactory.getLogger(Events.class);

    private final Clock clock;
    private final Deque<Event> latest = new ArrayDeque<>();
    private final Map<String, ShardHealth> shards = new HashMap<>();

    public Events(Clock clock) {
        this.clock = clock;
    }

    synchronized void add(String kind, String subject, String text) {
        log.info("[{}] {} {}", kind, subject, text);
        latest.addLast(new Event(clock.millis(), kind, subject, text));
        if (latest.size() > MOST) {
            latest.removeFirst();
        }
    }

    synchronized List<Event> latest() {
        return List.copyOf(latest);
    }

    /** Another member was turned away. */
    void refused(String address, String reason) {
        add("refused", address, reason.replace("member " + address + " ", ""));
    }

    void watch(HazelcastInstance hazelcast) {
        add("joined", Addresses.of(hazelcast.getCluster().getLocalMember()), "joined the grid");
        hazelcast.getCluster().addMembershipListener(new MembershipAdapter() {
            @Override
            public void memberAdded(MembershipEvent event) {
                add("joined", Addresses.of(event.getMember()), "joined the grid");
            }

            @Override
            public void memberRemoved(MembershipEvent event) {
                Member member = event.getMember();
                add(
                        "left",
                        Addresses.of(member),
                        MemberIdentity.hasHandedOver(member)
                                ? "left the grid after handing its partitions over"
                                : "left the grid, or was lost");
            }
        });
        hazelcast.getPartitionService().addMigrationListener(new Migrations());
    }

    /** Told again and again how the shards are. */
    public synchronized void shards(List<ShardHealth> now) {
        noteAddedAndRemoved(now.stream().map(ShardHealth::shard).toList());
        for (ShardHealth shard : now) {
            ShardHealth before = shards.getOrDefault(shard.shard(), new ShardHealth(shard.shard(), true, "", 0, 0, ""));
            if (before.writable() != shard.writable()) {
                add(
                        shard.writable() ? "shard-up" : "shard-down",
                        shard.shard(),
                        shard.writable() ? "takes writes again" : "takes no writes: " + shard.reason());
            }
            if (shard.writable() && !warning(shard).equals(warning(before))) {
                if (warning(shard).isEmpty()) {
                    add("shard-warning-ended", shard.shard(), "no longer has a warning");
                } else {
                    add("shard-warning", shard.shard(), "takes writes, with a warning: " + shard.reason());
                }
            }
            // One that is down has no primary: what it had is remembered until there is another.
            String primary = shard.primary().isEmpty() ? before.primary() : shard.primary();
            if (!before.primary().isEmpty() && !primary.equals(before.primary())) {
                add("failover", shard.shard(), "failed over from " + before.primary() + " to " + primary);
            }
            shards.put(
                    shard.shard(),
                    new ShardHealth(
                            shard.shard(),
                            shard.writable(),
                            primary,
                            shard.synchronousStandbys(),
                            shard.streamingStandbys(),
                            shard.reason()));
        }
    }

    private void noteAddedAndRemoved(List<String> now) {
        if (!shards.isEmpty()) {
            now.stream()
                    .filter(shard -> !shards.containsKey(shard))
                    .forEach(shard -> add("shard-added", shard, "was added to the grid"));
        }
        shards.keySet().stream()
                .filter(shard -> !now.contains(shard))
                .forEach(shard -> add("shard-removed", shard, "was removed from the grid"));
        shards.keySet().retainAll(now);
    }

    private static String warning(ShardHealth shard) {
        return shard.writable() ? shard.reason() : "";
    }

    private final class Migrations implements MigrationListener {

        @Override
        public void migrationStarted(MigrationState state) {}

        @Override
        public void migrationFinished(MigrationState state) {
            if (state.getCompletedMigrations() > 0) {
                add(
                        "moved",
                        "partitions",
                        state.getCompletedMigrations() + " partition replicas migrated in "
                                + state.getTotalElapsedTime() + " ms");
            }
        }

        @Override
        public void replicaMigrationCompleted(ReplicaMigrationEvent event) {}

        @Override
        public void replicaMigrationFailed(ReplicaMigrationEvent event) {}
    }
}
