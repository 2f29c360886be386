package io.throughline.torture.moves;

import io.throughline.admin.CurrentShards;
import io.throughline.cli.local.GridFiles;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.torture.grid.FinalRows;
import io.throughline.torture.grid.TortureGrid;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Moves partitions all through a run, on a thread of its own. Again and again it adds a shard, uses it, drains it and removes it. */
public final class Moves implements AutoCloseable {

    private static final int MOVES_WITHOUT_EXTRA_SHARD = 2;
    private static final int MOVES_WITH_EXTRA_SHARD = 4;
    private static final int LONGEST_REST_MILLIS = 2_000;
    private static final int TRIES_IN_PEACE = 3;

    private final TortureGrid grid;
    private final Random random;
    private final Consumer<String> say;
    private final Movers movers;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<String> defects = new ArrayList<>();
    private @Nullable Thread thread;
    private int added;
    private int removed;

    public Moves(TortureGrid grid, Path log, long seed, Consumer<String> say) {
        Path settings = new GridFiles(grid.local().directory()).migrationYaml();
        this.grid = grid;
        this.random = new Random(seed);
        this.say = say;
        this.movers = new Movers(() -> new MoverProcess(settings, log), random, say);
    }

    /**
     * Enables moves, and returns when they begin.
     *
     * @param betweenFaults starts and deletes servers, because a fault could not be undone on a server that is gone
     */
    public void start(Executor betweenFaults) throws InterruptedException {
        if (inPeace("enable")) {
            say.accept("enabled moves");
            Thread started = new Thread(() -> run(betweenFaults), "moves");
            thread = started;
            started.start();
        }
    }

    private void run(Executor betweenFaults) {
        try {
            for (int number = grid.shards().size() + 1; goesOn(); number++) {
                move(MOVES_WITHOUT_EXTRA_SHARD);
                useExtraShard("shard-" + number, betweenFaults);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            defects.add("the moves have ended early: " + e);
        }
    }

    private void useExtraShard(String name, Executor betweenFaults) throws InterruptedException {
        CompletableFuture<ShardConfig> servers =
                CompletableFuture.supplyAsync(() -> grid.local().startServers(name), betweenFaults);
        if (!moveUntil(servers)) {
            return;
        }
        ShardConfig shard = servers.join();
        if (!insist("add " + name + " "
                + shard.hosts().stream().map(Object::toString).collect(Collectors.joining(" ")))) {
            return;
        }
        grid.added(shard);
        added++;
        say.accept("added " + name);
        move(MOVES_WITH_EXTRA_SHARD);
        if (insist("drain " + name) && insist("remove " + name)) {
            grid.removed(shard);
            removed++;
            say.accept("removed " + name);
            CompletableFuture<Void> deleted =
                    CompletableFuture.runAsync(() -> grid.local().deleteServers(name), betweenFaults);
            if (moveUntil(deleted)) {
                deleted.join();
            }
        }
    }

    private boolean moveUntil(Future<?> awaited) throws InterruptedException {
        while (!awaited.isDone() && goesOn()) {
            move(1);
        }
        return goesOn();
    }

    /** The next order takes an unfinished move up again, unless it is cancelled here. */
    private void move(int times) throws InterruptedException {
        for (int done = 0; done < times && rest(); done++) {
            if (!movers.order("move " + random.nextInt(Integer.MAX_VALUE)) && random.nextInt(4) == 0 && rest()) {
                movers.order("cancel");
            }
        }
    }

    /** Returns false if the run ends first. */
    private boolean insist(String order) throws InterruptedException {
        while (rest()) {
            if (movers.order(order)) {
                return true;
            }
        }
        return false;
    }

    private boolean inPeace(String order) throws InterruptedException {
        for (int tries = 0; tries < TRIES_IN_PEACE; tries++) {
            if (movers.orderInPeace(order)) {
                return true;
            }
        }
        defects.add("the order '" + order + "' fails on a healthy grid; mover.log has the reason");
        return false;
    }

    private boolean rest() throws InterruptedException {
        return !stopped.await(random.nextInt(LONGEST_REST_MILLIS), TimeUnit.MILLISECONDS);
    }

    private boolean goesOn() {
        return stopped.getCount() > 0;
    }

    /** Call this when the grid is well again. It ends the last move, and returns what went wrong, a line each. */
    public List<String> finish() throws InterruptedException {
        stopped.countDown();
        if (thread != null) {
            thread.join();
            if (inPeace("cancel")) {
                CurrentShards.of(grid.config()).shards().forEach(this::lookForCopies);
            }
        }
        return Stream.concat(defects.stream(), movers.defects().stream()).toList();
    }

    private void lookForCopies(ShardConfig shard) {
        try (Connection connection = grid.owner().primary(shard)) {
            FinalRows.mapsWithCopies(connection)
                    .forEach(map -> defects.add(
                            shard.name() + " has kept rows of " + map.text() + " whose partitions it does not serve"));
        } catch (SQLException e) {
            defects.add(shard.name() + " cannot be searched for leftover copies: " + e.getMessage());
        }
    }

    /** Call this after {@link #finish}. */
    public MoveCounts counts() {
        return movers.counts(added, removed);
    }

    @Override
    public void close() {
        stopped.countDown();
        try {
            if (thread != null) {
                thread.interrupt();
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            movers.close();
        }
    }
}
