package io.throughline.torture.model.expulsion;

/** The safety rules of an expulsion. {@link ExpulsionModelTest} prints what happens without each. */
enum Mechanism {
    LEASE_COUNTS_FROM_THE_STAMP(Scenario.JOINER),
    CLOCK_RUNS_DURING_A_PAUSE(Scenario.JOINER),
    CONDEMNED_MEMBER_IS_NOT_ECHOED(Scenario.JOINER),
    RELEASE_WAITS_FOR_THE_LAST_ECHO(Scenario.JOINER),
    MAJORITY_MUST_RELEASE(Scenario.JOINER),
    LONGER_LIST_NEEDS_MORE_RELEASES(Scenario.JOINER),
    DEPARTED_MEMBER_STILL_COUNTS(Scenario.JOINER),
    RELEASE_ENDS_BEFORE_A_PARDON(Scenario.JOINER),
    JOINER_WAITS_FOR_THE_OLDEST(Scenario.JOINER),
    JOINER_FOLLOWS_A_RELEASE(Scenario.JOINER),
    EXEMPT_MEMBER_IS_NOT_EXPELLED(Scenario.EARLIER_RELEASE),
    EXEMPTION_WAITS_FOR_ECHOES(Scenario.EARLIER_RELEASE),
    OVERTAKEN_BEAT_IS_IGNORED(Scenario.EARLIER_RELEASE);

    /** Where a promise breaks without it. */
    final Scenario scenario;

    Mechanism(Scenario scenario) {
        this.scenario = scenario;
    }
}
