package io.throughline.torture.model.excuses;

/** The bounds of a search. In each, the owner may be removed while it runs on, or hand the partition over, and its successor may be lost. */
enum Scenario {
    ONE_BACKUP(1, 1, 2),
    TWO_BACKUPS(2, 1, 1),
    TWO_SHARDS(1, 2, 2),
    EARLIER_RELEASE(1, 1, 2);

    final int backups;
    final int shards;
    final int puts;

    Scenario(int backups, int shards, int puts) {
        this.backups = backups;
        this.shards = shards;
        this.puts = puts;
    }
}
