package io.throughline.torture.model.excuses;

/** The safety rules of an excuse. {@link ExcuseModelTest} prints what happens without each. */
enum Mechanism {
    EXCUSE_IS_RECORDED_FIRST(Scenario.ONE_BACKUP),
    EXCUSED_BACKUP_DROPS_ITS_COPIES(Scenario.ONE_BACKUP),
    BACKUP_DROPS_WITHOUT_AN_ANSWER(Scenario.ONE_BACKUP),
    TRUST_BARS_AN_EXCUSE(Scenario.ONE_BACKUP),
    EXCUSE_OUTLASTS_THE_COPIES(Scenario.ONE_BACKUP),
    TRUST_OUTLASTS_THE_COPIES(Scenario.ONE_BACKUP),
    EXCUSE_COUNTS_FROM_ITS_SENDING(Scenario.ONE_BACKUP),
    TRUST_COUNTS_FROM_ITS_SENDING(Scenario.ONE_BACKUP),
    CLAIMS_ARE_DURABLE(Scenario.ONE_BACKUP),
    HAND_OVER_REPLACES_THE_COPY(Scenario.ONE_BACKUP),
    OWNER_TAKES_NO_BACKUPS(Scenario.ONE_BACKUP),
    EVERY_SHARD_GRANTS_A_CLAIM(Scenario.TWO_SHARDS),
    EACH_BACKUP_COUNTS_ONCE(Scenario.TWO_BACKUPS),
    EARLIER_RELEASES_ARE_NOT_EXCUSED(Scenario.EARLIER_RELEASE);

    /** Where a promise breaks without it. */
    final Scenario scenario;

    Mechanism(Scenario scenario) {
        this.scenario = scenario;
    }
}
