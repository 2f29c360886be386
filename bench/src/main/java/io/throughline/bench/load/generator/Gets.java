package io.throughline.bench.load.generator;

import io.throughline.bench.load.ledger.KeyLedger;
import io.throughline.bench.load.ledger.KeyNames;
import io.throughline.bench.load.ledger.StampedValues;
import io.throughline.bench.load.ledger.Verdict;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Gets a key, and checks that the answer is not older than what was acknowledged when the get began. */
final class Gets implements Operation {

    private final Target target;
    private final KeyNames names;
    private final StampedValues values;
    private final KeyLedger ledger;
    private final GetKeys keys;
    private final ReadChecks checks;
    private final Tally tally;

    Gets(
            Target target,
            KeyNames names,
            StampedValues values,
            KeyLedger ledger,
            GetKeys keys,
            ReadChecks checks,
            Tally tally) {
        this.target = target;
        this.names = names;
        this.values = values;
        this.ledger = ledger;
        this.keys = keys;
        this.checks = checks;
        this.tally = tally;
    }

    @Override
    public void start(long dueNanos, Runnable answered) {
        int key = keys.pick();
        int floor = ledger.lastAcknowledged(key);
        try {
            target.get(names.name(key))
                    .whenCompleteAsync(
                            (answer, error) -> {
                                if (error == null) {
                                    tally.success(dueNanos, answer.direct());
                                    check(key, floor, answer.value());
                                } else {
                                    tally.failure(dueNanos, Failure.of(error));
                                }
                                answered.run();
                            },
                            Puts.AT_ONCE);
        } catch (RuntimeException notSent) {
            tally.failure(dueNanos, Failure.of(notSent));
            answered.run();
        }
    }

    private void check(int key, int floor, @Nullable String value) {
        OptionalInt version = value == null ? OptionalInt.empty() : values.version(key, value);
        Verdict verdict;
        if (value == null) {
            verdict = ledger.ofEmptyGet(floor);
        } else {
            verdict = version.isPresent() ? ledger.ofGet(key, floor, version.getAsInt()) : Verdict.DAMAGED;
        }
        checks.add(verdict, names.name(key), floor, version.orElse(0));
    }
}
