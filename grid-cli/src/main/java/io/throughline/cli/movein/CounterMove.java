package io.throughline.cli.movein;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.IAtomicLong;
import io.throughline.cli.client.Failure;
import io.throughline.mapstore.hazelcast.locks.LockEntries;
import io.throughline.mapstore.hazelcast.locks.StoredSubsystem;
import io.throughline.mapstore.row.RowOperation;
import java.util.ArrayList;
import java.util.List;

/** Copies and compares counters. As with a map's key, one that the grid has used keeps its value, unless the user says otherwise. */
record CounterMove(SourceCluster source, HazelcastInstance grid, MoveIn.Options options) {

    List<MoveIn.MovedCounter> run(List<String> names) {
        List<MoveIn.MovedCounter> moved = new ArrayList<>();
        try (StoredSubsystem stored = new StoredSubsystem(grid)) {
            for (String name : names) {
                if (!options.dryRun()) {
                    copy(source.counter(name), stored.getAtomicLong(name));
                }
                moved.add(new MoveIn.MovedCounter(name, source.counter(name), LockEntries.counter(grid, name)));
            }
        } catch (HazelcastException | UnsupportedOperationException e) {
            throw Failure.of(e)
                    .toWriteFailed("a write of the counter " + RowOperation.shown(names.get(moved.size())), e);
        }
        return moved;
    }

    private void copy(long value, IAtomicLong counter) {
        if (options.overwrite()) {
            counter.set(value);
        } else {
            counter.compareAndSet(0, value);
        }
    }
}
