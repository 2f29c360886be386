package io.throughline.bench.load;

import io.throughline.bench.load.format.KeyForm;
import io.throughline.bench.load.format.ValueForm;
import io.throughline.bench.load.generator.Load;
import io.throughline.bench.load.generator.LoadShape;
import io.throughline.bench.load.generator.ReadChecks;
import io.throughline.bench.load.grid.GridConnection;
import io.throughline.bench.load.grid.GridUnderLoad;
import io.throughline.bench.load.grid.LoadedKeys;
import io.throughline.bench.load.ledger.KeyNames;
import io.throughline.bench.load.ledger.StampedValues;
import io.throughline.bench.load.proof.NotProvenException;
import io.throughline.bench.load.proof.RowsProof;
import io.throughline.bench.load.proof.ShardResult;
import io.throughline.bench.load.report.DirectShare;
import io.throughline.bench.load.report.LoadReport;
import io.throughline.bench.load.report.MemoryShare;
import io.throughline.bench.load.report.Progress;
import io.throughline.bench.load.report.ProofResult;
import io.throughline.bench.load.report.StepResult;
import io.throughline.mapstore.config.GridMapConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The load, and then the proof. The clients are closed in between, so that nothing is written any more while rows are
 * compared. Runs once.
 */
final class LoadRun {

    private final LoadPlan plan;
    private final GridUnderLoad grid;
    private final GridMapConfig map;
    private final KeyNames names;
    private final StampedValues values;
    private final Progress progress;
    private final BooleanSupplier stopped;
    private final List<StepResult> steps = new ArrayList<>();
    private long putsBeforeMeasuring;
    private long timeouts;

    /**
     * @param stopped asked again and again; once true, the load ends and the proof follows
     */
    LoadRun(
            LoadPlan plan,
            GridUnderLoad grid,
            GridMapConfig map,
            KeyNames names,
            Progress progress,
            BooleanSupplier stopped) {
        this.plan = plan;
        this.grid = grid;
        this.map = map;
        this.names = names;
        this.values = new StampedValues(
                names,
                plan.dataset().valueBytes() - ValueForm.of(map.valueFormat()).extraBytes());
        this.progress = progress;
        this.stopped = stopped;
    }

    LoadReport run() throws InterruptedException {
        LoadedKeys loaded;
        Load load;
        short[] partitions;
        try (GridConnection connection = GridConnection.open(grid, plan.freezeMember())) {
            loaded = new LoadedKeys(grid.pages());
            load = new Load(connection.target(map), names, values, plan.dataset());
            partitions = connection.partitions(names, KeyForm.of(map.keyFormat()));
            StepRunner runner = new StepRunner(load, loaded, progress, stopped);
            warmUp(runner);
            long timeoutsBefore = connection.timeouts();
            loaded.sample();
            steps.addAll(
                    plan.findMax()
                            ? new HighestRate(plan, runner, progress).search()
                            : List.of(runner.run(plan.shape(), freeze())));
            timeouts = connection.timeouts() - timeoutsBefore;
            loaded.sample();
        }
        progress.say("The load is over; comparing what was acknowledged with the rows…");
        return report(load, loaded, proof(load, partitions));
    }

    private @Nullable Freeze freeze() {
        return plan.freezeMember() ? new Freeze(grid.members(), progress) : null;
    }

    private void warmUp(StepRunner runner) throws InterruptedException {
        if (!plan.warmUp().isZero()) {
            progress.say("Warming up for " + plan.warmUp().toSeconds() + " s…");
            LoadShape shape = plan.shape().at(plan.shape().putsPerSecond(), plan.warmUp());
            putsBeforeMeasuring = runner.run(shape).puts().succeeded();
        }
    }

    private ProofResult proof(Load load, short[] partitions) throws InterruptedException {
        long begin = System.nanoTime();
        List<ShardResult> shards = List.of();
        String obstacle = "";
        try {
            shards = new RowsProof(grid.config(), map, load.ledger(), names, values, partitions).run(plan.patience());
        } catch (NotProvenException e) {
            obstacle = String.valueOf(e.getMessage());
        }
        ReadChecks reads = load.checks();
        return new ProofResult(
                acknowledgedPuts(),
                load.ledger().keysAcknowledged(),
                reads.checked(),
                reads.wrong(),
                reads.first(),
                shards,
                obstacle,
                (System.nanoTime() - begin) / 1e9);
    }

    private long acknowledgedPuts() {
        return putsBeforeMeasuring
                + steps.stream().mapToLong(step -> step.puts().succeeded()).sum();
    }

    private LoadReport report(Load load, LoadedKeys loaded, ProofResult proof) {
        int last = steps.size() - 1;
        long gets = steps.stream().mapToLong(step -> step.gets().succeeded()).sum();
        long directGets = steps.stream()
                .map(step -> step.gets().direct())
                .filter(Objects::nonNull)
                .mapToLong(DirectShare::direct)
                .sum();
        return new LoadReport(
                map.name(),
                plan.dataset(),
                names.prefix(),
                KeyForm.of(map.keyFormat()).key(names.name(0)).toString(),
                plan.warmUp().toNanos() / 1e9,
                steps.subList(0, last),
                steps.get(last),
                new MemoryShare(gets, directGets, loaded.sinceFirstLook(), loaded.complete()),
                load.displaced(),
                timeouts,
                stopped.getAsBoolean(),
                proof);
    }
}
