package io.throughline.admin.move;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.routing.Placement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Plans and runs moves. Its methods throw {@link MoveException}. Plans change nothing, and begin with any unfinished move. Thread-safe. */
public final class Mover {

    /** What {@link #cancel} has done. A move that has switched can only be finished. */
    public enum Cancellation {
        NO_MOVE,
        UNDONE,
        FINISHED
    }

    private final GridConfig config;
    private final MigrationConfig owner;
    private final MoveOptions options;

    public Mover(GridConfig config, MigrationConfig owner, MoveOptions options) {
        this.config = config;
        this.owner = owner;
        this.options = options;
    }

    public MovePlan planRebalance() {
        return plan((placement, balance) -> balance.rebalanced());
    }

    /** A shard that was drained before gets partitions only if there is no other, because it is probably about to be removed. */
    public MovePlan planDrain(String shard) {
        return plan((placement, balance) -> {
            requireShard(placement, shard);
            List<String> others = placement.shardMap().shards().stream()
                    .filter(other -> !other.equals(shard))
                    .toList();
            if (others.isEmpty()) {
                throw MoveException.refused(shard + " is the only shard. Add another one first.");
            }
            List<String> staying = others.stream()
                    .filter(other -> !placement.changedIn().containsKey(other)
                            || !placement.shardMap().partitionsOf(other).isEmpty())
                    .toList();
            return balance.drained(shard, staying.isEmpty() ? others : staying);
        });
    }

    public MovePlan planMove(Collection<Integer> partitions, String receiver) {
        return plan((placement, balance) -> {
            requireShard(placement, receiver);
            int count = placement.shardMap().partitionCount();
            if (partitions.stream().anyMatch(partition -> partition < 0 || partition >= count)) {
                throw MoveException.refused("The grid has only the partitions 0 to " + (count - 1) + ".");
            }
            return balance.given(partitions, receiver);
        });
    }

    private static void requireShard(Placement placement, String shard) {
        if (!placement.has(shard)) {
            throw MoveException.refused("The grid has no shard named " + shard + ". Its shards are "
                    + String.join(", ", placement.shardMap().shards()) + ".");
        }
    }

    private MovePlan plan(BiFunction<Placement, Balance, List<String>> goal) {
        Retries retries = new Retries(options);
        while (true) {
            try (Sessions sessions = new Sessions(config, owner.credentials(), "throughline plan")) {
                return plan(sessions, goal);
            } catch (SQLException failure) {
                retries.after(failure);
            }
        }
    }

    private static MovePlan plan(Sessions sessions, BiFunction<Placement, Balance, List<String>> goal)
            throws SQLException {
        Placement placement = sessions.discover();
        for (Session session : sessions.all()) {
            // A plan must not count the old rows of a restored shard.
            Claim.lags(session, placement);
        }
        List<String> shards = placement.shardMap().shards();
        PartitionSizes sizes = new PartitionSizes(sessions, placement.shardMap());
        List<String> now = PartitionSizes.ownersIn(placement.shardMap());
        Balance balance = new Balance(shards, now, sizes.bytes());
        Optional<Move> unfinished = sessions.unfinishedMove()
                .map(state -> sizes.move(state.source(), state.receiver(), state.partitions()));
        List<String> from = unfinished
                .map(move -> balance.given(move.partitions(), move.receiver()))
                .orElse(now);
        List<String> to = goal.apply(placement, balance);
        List<Move> moves = new ArrayList<>(unfinished.stream().toList());
        IntStream.range(0, to.size())
                .boxed()
                .filter(partition -> !from.get(partition).equals(to.get(partition)))
                .collect(Collectors.groupingBy(
                        partition -> Map.entry(from.get(partition), to.get(partition)),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((way, partitions) -> moves.add(sizes.move(way.getKey(), way.getValue(), partitions)));
        Set<String> warnings = new LinkedHashSet<>();
        for (Move move : moves) {
            if (!move.isDecidedIn(placement)) {
                MoveChecks.requireFit(sessions.on(move.source()), sessions.on(move.receiver()));
            }
            warnings.addAll(MoveChecks.warnings(sessions.on(move.source())));
            warnings.addAll(MoveChecks.warnings(sessions.on(move.receiver())));
        }
        return new MovePlan(
                List.copyOf(moves),
                unfinished.isPresent(),
                sizes.byShard(now),
                sizes.byShard(to),
                List.copyOf(warnings));
    }

    /** The process may end at any time, and an interrupt stops the mover. */
    public List<MoveResult> run(MovePlan plan) {
        try (Claim claim = Claim.take(config, owner, options)) {
            List<MoveResult> results = new ArrayList<>();
            for (Move move : plan.moves()) {
                MoveResult result = new MoveRun(claim, move).run();
                options.listener().finished(result);
                results.add(result);
            }
            return results;
        }
    }

    public Cancellation cancel() {
        try (Claim claim = Claim.take(config, owner, options)) {
            AtomicReference<Cancellation> done = new AtomicReference<>(Cancellation.NO_MOVE);
            claim.persist(() -> {
                MoveState state = claim.sessions().unfinishedMove().orElse(null);
                if (state != null) {
                    Move move = new Move(state.source(), state.receiver(), state.partitions(), state.rowsExpected(), 0);
                    done.set(move.isDecidedIn(claim.placement()) ? Cancellation.FINISHED : Cancellation.UNDONE);
                    new CleanUp(claim, new Progress(claim, move)).run();
                }
            });
            return Objects.requireNonNull(done.get());
        }
    }
}
