package io.throughline.torture.model.excuses;

import java.util.Set;

/** What one search is about. */
record Design(Scenario scenario, Set<Mechanism> missing) {

    /** The time to live in ticks, which is also the backup timeout. */
    static final int TTL = 2;

    boolean has(Mechanism mechanism) {
        return !missing.contains(mechanism);
    }

    /** A backup of an earlier release keeps its copies without asking. */
    boolean backupsUnderstand() {
        return scenario != Scenario.EARLIER_RELEASE;
    }

    static String name(int backup) {
        return "member " + "BC".charAt(backup);
    }
}
