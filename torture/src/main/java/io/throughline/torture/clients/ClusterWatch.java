package io.throughline.torture.clients;

import com.hazelcast.client.HazelcastClientNotActiveException;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.partition.Partition;
import com.hazelcast.partition.strategy.StringPartitioningStrategy;
import io.throughline.admin.CurrentShards;
import io.throughline.localmembers.MemberProcess;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.routing.ShardMap;
import io.throughline.torture.format.KeyTable;
import io.throughline.torture.format.KeyTexts;
import io.throughline.torture.grid.TortureGrid;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Stays;
import io.throughline.torture.history.Whereabouts;
import io.throughline.torture.history.Whereabouts.Loss;
import io.throughline.torture.history.Whereabouts.Stay;
import io.throughline.torture.workload.KeyGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Records the {@link Whereabouts} of the keys. It looks into each Java client's own table of partitions, because the clients disagree while
 * the network is cut. Thread-safe.
 */
public final class ClusterWatch implements AutoCloseable {

    private static final long OWNERS_EVERY_MILLIS = 200;
    private static final long SHARDS_EVERY_MILLIS = 2_000;

    /** No client in the history has this number. */
    private static final int OBSERVER = 0;

    /** @param lastSeen for each member that the client has known, when it last had that member in its list */
    private record View(HazelcastInstance client, Stays owners, Map<Member, Long> lastSeen) {}

    private final HazelcastInstance observer;
    private final RunClock clock;
    private final Map<String, String> namesByAddress;
    private final Map<Integer, View> views = new ConcurrentHashMap<>();
    private final Stays shards = new Stays();
    private final Queue<Stay> migrations = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
    private final List<Future<?>> looks = new CopyOnWriteArrayList<>();

    /** @param observer a client that outlasts this watch */
    public ClusterWatch(TortureGrid grid, HazelcastInstance observer, RunClock clock) {
        this.observer = observer;
        this.clock = clock;
        this.namesByAddress =
                grid.local().members().stream().collect(Collectors.toMap(MemberProcess::address, MemberProcess::name));
    }

    /** @param moves whether partitions will move between shards */
    public void start(GridConfig config, boolean moves) {
        MigrationReports.send(observer, this::sawMigration);
        follow(OBSERVER, observer);
        sawShards(
                ShardMap.initial(
                        KeyGroups.PARTITIONS,
                        config.shards().stream().map(ShardConfig::name).toList()),
                clock.now());
        repeat(() -> views.values().forEach(this::lookAtOwners), OWNERS_EVERY_MILLIS);
        if (moves) {
            repeat(() -> lookAtShards(config), SHARDS_EVERY_MILLIS);
        }
    }

    private void repeat(Runnable look, long millis) {
        looks.add(timer.scheduleWithFixedDelay(look, 0, millis, TimeUnit.MILLISECONDS));
    }

    public void follow(int number, HazelcastInstance client) {
        views.put(number, new View(client, new Stays(), new ConcurrentHashMap<>()));
    }

    private void lookAtOwners(View view) {
        long asked = clock.now();
        try {
            List<String> owners = view.client().getPartitionService().getPartitions().stream()
                    .sorted(Comparator.comparingInt(Partition::getPartitionId))
                    .map(partition -> name(partition.getOwner()))
                    .toList();
            view.owners().saw(owners, asked, clock.now());
            view.client()
                    .getCluster()
                    .getMembers()
                    .forEach(member -> view.lastSeen().put(member, asked));
        } catch (HazelcastClientNotActiveException ended) {
            // The client makes no more calls, so its last view stands.
        }
    }

    private String name(@Nullable Member member) {
        return member == null
                ? Whereabouts.NOBODY
                : namesByAddress.getOrDefault(
                        member.getAddress().getHost() + ":"
                                + member.getAddress().getPort(),
                        "embedded");
    }

    private void lookAtShards(GridConfig config) {
        long asked = clock.now();
        try {
            CurrentShards.routes(config).ifPresent(routes -> sawShards(routes.shardMap(), asked));
        } catch (RuntimeException duringAFault) {
            // The next look covers the time since the last one that succeeded.
        }
    }

    private void sawShards(ShardMap map, long asked) {
        shards.saw(
                IntStream.range(0, map.partitionCount()).mapToObj(map::shardOf).toList(), asked, clock.now());
    }

    /** Call this after the clients have ended. */
    public Whereabouts whereabouts(List<Operation> operations, KeyTable keys) {
        Map<String, Integer> partitions = new HashMap<>();
        operations.stream().map(Operation::key).distinct().forEach(name -> {
            Object key = KeyTexts.key(keys.key(name));
            // Only the keys of the client with a partitioning strategy have an @.
            Object routed = key instanceof String text ? StringPartitioningStrategy.getPartitionKey(text) : key;
            int partition = observer.getPartitionService().getPartition(routed).getPartitionId();
            if (partition != KeyPartition.of(name, KeyGroups.PARTITIONS)) {
                partitions.put(name, partition);
            }
        });
        Map<Integer, List<Stay>> owners = new HashMap<>();
        List<Loss> losses = new ArrayList<>();
        Set<Member> alive = observer.getCluster().getMembers();
        views.forEach((number, view) -> {
            owners.put(number, view.owners().all());
            view.lastSeen().forEach((member, at) -> {
                if (!alive.contains(member)) {
                    losses.add(new Loss(name(member), at));
                }
            });
        });
        return new Whereabouts(partitions, owners, shards.all(), List.copyOf(migrations), losses);
    }

    /** Returns a line for each member that is not in the cluster. One that resumes after its expulsion may still say that it is ready. */
    public List<String> missingMembers() {
        Set<String> listed =
                observer.getCluster().getMembers().stream().map(this::name).collect(Collectors.toSet());
        return namesByAddress.values().stream()
                .filter(name -> !listed.contains(name))
                .map(name -> name + " is not in the cluster")
                .toList();
    }

    /** Says so if the record is incomplete. */
    public List<String> ailments() {
        return looks.stream().anyMatch(Future::isDone)
                ? List.of("the watch of the partitions' owners has ended early")
                : List.of();
    }

    private void sawMigration(int partition, @Nullable UUID destination, Duration elapsed) {
        long now = clock.now();
        Member member = observer.getCluster().getMembers().stream()
                .filter(each -> each.getUuid().equals(destination))
                .findAny()
                .orElse(null);
        migrations.add(new Stay(partition, name(member), now - elapsed.toNanos(), now));
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
