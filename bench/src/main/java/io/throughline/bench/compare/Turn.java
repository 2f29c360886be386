package io.throughline.bench.compare;

import io.throughline.bench.compare.cost.Meter;
import io.throughline.bench.compare.cost.MeterReader;
import io.throughline.bench.compare.cost.Metered;
import io.throughline.bench.compare.loader.StepOrder;
import io.throughline.bench.compare.loader.StepReport;
import io.throughline.bench.compare.loader.Workload;
import io.throughline.bench.compare.peers.Peer;
import io.throughline.bench.compare.topology.LoaderProcess;
import io.throughline.bench.compare.topology.SharedShards;
import io.throughline.bench.load.ledger.StampedValues;
import io.throughline.cli.CommandFailed;
import io.throughline.cli.ExitCode;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The steps of one peer, while its members and its load generator run. For one thread. */
final class Turn {

    private static final int MANY = 256;
    private static final int FEW = 8;
    private static final double OPEN_RATE = 2_500;
    private static final double OPEN_SHARE = 0.8;
    private static final Duration SLOW = Duration.ofMillis(20);

    /** Entries are gone from memory after five seconds. */
    private static final Duration FORGOTTEN = Duration.ofMillis(6_500);

    /** A little less than they live. */
    private static final Duration REMEMBERED = Duration.ofMillis(4_700);

    /** After one time to live, memory holds what a workload's rate keeps there. */
    private static final Duration LEAD_IN = Duration.ofSeconds(6);

    private final Peer peer;
    private final Plan plan;
    private final SharedShards shards;
    private final StampedValues values;
    private final LoaderProcess loader;
    private final Metered metered;
    private final MeterReader meters;
    private final Telling telling;
    private final List<Measurement> measurements = new ArrayList<>();
    private long lastLoadNanos;

    Turn(
            Peer peer,
            Plan plan,
            SharedShards shards,
            StampedValues values,
            LoaderProcess loader,
            Metered metered,
            MeterReader meters,
            Telling telling) {
        this.peer = peer;
        this.plan = plan;
        this.shards = shards;
        this.values = values;
        this.loader = loader;
        this.metered = metered;
        this.meters = meters;
        this.telling = telling;
    }

    /** Measures a workload once with each number of callers. */
    void measure(int round, Workload workload, BooleanSupplier stopped)
            throws SQLException, IOException, InterruptedException {
        for (int inFlight : plan.callers(workload)) {
            if (plan.includes(peer, workload) && !stopped.getAsBoolean()) {
                step(round, workload, inFlight);
            }
        }
    }

    /** Runs a workload that the warm-up has not compiled. It does so more than once, where a step can't be that long. */
    void rehearse(Workload workload, BooleanSupplier stopped) throws SQLException, IOException, InterruptedException {
        if (peer == Peer.KEPT && workload == Workload.ZIPF && !stopped.getAsBoolean()) {
            loader.fill(plan.zipfRate());
        }
        long left = workload == Workload.PUT || !plan.includes(peer, workload)
                ? 0
                : plan.rehearsal().toMillis();
        while (left > 0 && !stopped.getAsBoolean()) {
            long millis = prepare(workload, left);
            load(order(workload, plan.callers(workload).get(0), millis));
            left -= millis;
        }
    }

    /** What was measured so far, also when the turn failed. */
    List<Measurement> measurements() {
        return List.copyOf(measurements);
    }

    /**
     * With puts, and where more than puts is measured, for half of the time with reads among them; for a third of it with few callers, as
     * what is done for a batch would hardly be compiled otherwise.
     */
    void warmUp() {
        boolean putsOnly = plan.workloads().equals(List.of(Workload.PUT)) || !plan.includes(peer, Workload.MIXED);
        List<Workload> kinds = putsOnly ? List.of(Workload.PUT) : List.of(Workload.MIXED, Workload.PUT);
        long third = plan.warmUp().toMillis() / 3 / kinds.size();
        kinds.forEach(kind -> {
            warmUp(kind, MANY, 2 * third);
            warmUp(kind, FEW, third);
        });
    }

    private void warmUp(Workload workload, int inFlight, long millis) {
        StepReport report = loader.run(StepOrder.closed(workload, inFlight, millis));
        lastLoadNanos = System.nanoTime();
        if (report.operations() == 0) {
            throw new CommandFailed(
                    ExitCode.FAILED, "no operation succeeded; the first failed with " + report.firstFailure());
        }
    }

    private void step(int round, Workload workload, int inFlight)
            throws SQLException, IOException, InterruptedException {
        long millis = prepare(workload, plan.step().toMillis());
        StepOrder order = order(workload, inFlight, millis);
        Meter before = meters.begin(metered);
        StepReport report = load(order);
        Meter cost = meters.end(metered).since(before);
        Measurement measurement = new Measurement(round, peer, workload, inFlight, report, cost);
        measurements.add(measurement);
        telling.measured(measurement);
    }

    /** Returns for how long the step can be run. */
    private long prepare(Workload workload, long millis) throws SQLException, IOException, InterruptedException {
        if (workload.cold()) {
            TimeUnit.NANOSECONDS.sleep(lastLoadNanos + FORGOTTEN.toNanos() - System.nanoTime());
        }
        if (workload == Workload.DELETE) {
            shards.addDeletable(peer, values, plan.keys());
        }
        if (workload == Workload.PUT_SLOW_SHARD) {
            shards.slowLast(SLOW);
        }
        if (workload == Workload.PUT_1MS || workload == Workload.PUT_5MS) {
            shards.slowAll(Duration.ofMillis(workload == Workload.PUT_1MS ? 1 : 5));
        }
        if (workload == Workload.ZIPF) {
            load(order(workload, 0, LEAD_IN.toMillis()));
        }
        return workload.cached() ? Math.min(millis, remembered()) : millis;
    }

    private long remembered() {
        long millis = REMEMBERED.toMillis() - loader.remember();
        if (millis <= 0) {
            throw new CommandFailed(
                    ExitCode.FAILED, "the first entries had expired before the last ones were in memory");
        }
        return millis;
    }

    /** A shard that stays slow as this fails is reset before the next turn. */
    private StepReport load(StepOrder order) throws SQLException {
        StepReport report = loader.run(order);
        lastLoadNanos = System.nanoTime();
        if (order.workload().delayed()) {
            shards.slowAll(Duration.ZERO);
        }
        return report;
    }

    private StepOrder order(Workload workload, int inFlight, long millis) {
        return switch (workload) {
            case OPEN -> StepOrder.open(workload, OPEN_RATE, OPEN_RATE, millis);
            case ZIPF ->
                StepOrder.open(
                        workload,
                        plan.zipfRate() * Workload.ZIPF_PUTS,
                        plan.zipfRate() * (1 - Workload.ZIPF_PUTS),
                        millis);
            case OPEN_80 -> StepOrder.open(workload, OPEN_SHARE * most(), 0, millis);
            case PUT,
                    PUT_ZIPF,
                    PUT_HOT,
                    MIXED,
                    READ_CACHED,
                    READ_MOSTLY,
                    READ_COLD,
                    PUT_ALL,
                    GET_ALL,
                    GET_ALL_CACHED,
                    DELETE,
                    PUT_SLOW_SHARD,
                    PUT_1MS,
                    PUT_5MS -> StepOrder.closed(workload, inFlight / workload.entries(), millis);
        };
    }

    private double most() {
        return measurements.stream()
                .filter(each -> each.workload() == Workload.PUT)
                .mapToDouble(Measurement::perSecond)
                .max()
                .orElseThrow(() -> new IllegalStateException("no puts were measured before"));
    }
}
