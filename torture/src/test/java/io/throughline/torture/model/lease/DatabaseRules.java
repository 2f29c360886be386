package io.throughline.torture.model.lease;

import static io.throughline.torture.model.lease.Fact.CATALOG_CHANGED;
import static io.throughline.torture.model.lease.Fact.CHANGE_PURGEABLE;
import static io.throughline.torture.model.lease.Fact.CHANGE_UNSEEN;
import static io.throughline.torture.model.lease.Fact.DEPOSED_HAS_CHANGED_CATALOG;
import static io.throughline.torture.model.lease.Fact.DEPOSED_HAS_FENCE;
import static io.throughline.torture.model.lease.Fact.DEPOSED_HAS_RECENT_HEARTBEAT;
import static io.throughline.torture.model.lease.Fact.DEPOSED_HAS_TRIGGERS_OFF;
import static io.throughline.torture.model.lease.Fact.FAILED_OVER;
import static io.throughline.torture.model.lease.Fact.FEED_ON_DEPOSED;
import static io.throughline.torture.model.lease.Fact.FENCED;
import static io.throughline.torture.model.lease.Fact.HEARTBEAT_RECENT;
import static io.throughline.torture.model.lease.Fact.LATE_BATCH;
import static io.throughline.torture.model.lease.Fact.LOADING;
import static io.throughline.torture.model.lease.Fact.LOAD_ON_DEPOSED;
import static io.throughline.torture.model.lease.Fact.SEQUENCE_FRESH;
import static io.throughline.torture.model.lease.Fact.TRIGGERS_OFF;
import static io.throughline.torture.model.lease.Fact.UNFLUSHED;
import static io.throughline.torture.model.lease.Fact.WRITER_HOLDS_LOCK;
import static io.throughline.torture.model.lease.Fact.WRITER_LOGGED;
import static io.throughline.torture.model.lease.Fact.WRITER_OPEN;
import static io.throughline.torture.model.lease.Fact.WRITER_SAW_OLD_SEQUENCE;
import static io.throughline.torture.model.lease.Mechanism.PURGE_WAITS;
import static io.throughline.torture.model.lease.Mechanism.TRIGGER_READS_AGAIN;
import static io.throughline.torture.model.lease.Scenario.FAILOVER;
import static io.throughline.torture.model.lease.Scenario.STANDBY_LOADS;
import static io.throughline.torture.model.lease.Scenario.TRIGGER_CHANGES;

/** What happens on the shard without the member: outside writes and their triggers, purges, late batches and a failover. */
record DatabaseRules(Design design) {

    void next(Facts now, Steps steps) {
        if (now.has(WRITER_SAW_OLD_SEQUENCE)) {
            boolean logs = now.has(SEQUENCE_FRESH) && design.has(TRIGGER_READS_AGAIN);
            steps.add(
                    logs
                            ? "The trigger takes the shared lock, and logs."
                            : "The trigger takes the shared lock, and logs nothing.",
                    now.without(WRITER_SAW_OLD_SEQUENCE).with(WRITER_HOLDS_LOCK).set(WRITER_LOGGED, logs));
        } else if (now.has(WRITER_OPEN)) {
            commit(now, steps);
        } else {
            update(now, steps);
            alterTriggers(now, steps);
        }
        if (now.has(CHANGE_UNSEEN) && (now.has(CHANGE_PURGEABLE) || design.lacks(PURGE_WAITS))) {
            steps.add("A member purges the change.", now.without(CHANGE_UNSEEN, CHANGE_PURGEABLE));
        }
        if (now.has(LATE_BATCH)) {
            steps.add("A late batch commits, and is not logged.", now.written().without(LATE_BATCH));
        }
        if (design.allows(FAILOVER) && !now.has(FAILED_OVER)) {
            steps.add(
                    "A standby is promoted, and the deposed primary keeps running.",
                    withoutWriter(now)
                            .with(FAILED_OVER, FEED_ON_DEPOSED)
                            .set(DEPOSED_HAS_FENCE, now.has(FENCED))
                            .set(DEPOSED_HAS_TRIGGERS_OFF, now.has(TRIGGERS_OFF))
                            .set(DEPOSED_HAS_CHANGED_CATALOG, now.has(CATALOG_CHANGED))
                            .set(LOAD_ON_DEPOSED, now.has(LOADING))
                            .set(DEPOSED_HAS_RECENT_HEARTBEAT, now.has(HEARTBEAT_RECENT)));
        }
    }

    private static void update(Facts now, Steps steps) {
        Facts open = now.with(WRITER_OPEN);
        if (now.has(TRIGGERS_OFF)) {
            steps.add("An outside writer updates the row, and no trigger fires.", open);
        } else if (now.has(SEQUENCE_FRESH)) {
            steps.add("An outside writer updates the row, and the trigger logs it.", open.with(WRITER_LOGGED));
        } else {
            steps.add(
                    "An outside writer updates the row, and the trigger finds the sequence old.",
                    open.with(WRITER_SAW_OLD_SEQUENCE));
        }
    }

    private void commit(Facts now, Steps steps) {
        Facts committed = withoutWriter(now).written();
        if (now.has(WRITER_LOGGED) && !now.has(FEED_ON_DEPOSED)) {
            committed = committed.with(CHANGE_UNSEEN).without(CHANGE_PURGEABLE);
        }
        steps.add("The outside writer commits.", committed);
        if (design.allows(STANDBY_LOADS)) {
            steps.add("The outside writer commits with synchronous_commit = off.", committed.with(UNFLUSHED));
        }
    }

    /** The table lock of this DDL waits for open writers. */
    private void alterTriggers(Facts now, Steps steps) {
        if (design.allows(TRIGGER_CHANGES)) {
            steps.add(
                    now.has(TRIGGERS_OFF) ? "The triggers are enabled again." : "The triggers are disabled.",
                    now.set(TRIGGERS_OFF, !now.has(TRIGGERS_OFF)).with(CATALOG_CHANGED));
        }
    }

    private static Facts withoutWriter(Facts now) {
        return now.without(WRITER_OPEN, WRITER_SAW_OLD_SEQUENCE, WRITER_HOLDS_LOCK, WRITER_LOGGED);
    }
}
