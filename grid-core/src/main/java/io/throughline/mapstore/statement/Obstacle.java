package io.throughline.mapstore.statement;

/** Why a write would not be as durable as throughline.yaml promises. {@link CommitGuard} finds it before anything is written. */
public enum Obstacle {
    NONE("", ""),
    NO_REPLICATION(
            "the shard's synchronous replication is off, so an acknowledged write would be on one machine only",
            "Set synchronous_standby_names again, and synchronous_commit to on. If the shard is not meant to have standbys,"
                    + " set durability to provider or single."),
    NO_FLUSH(
            "the shard would acknowledge the commit before it is on disk",
            "Set synchronous_commit to on, also for the role and the database, and set fsync to on."),
    NO_STANDBY(
            "only an archiver, a base backup or a logical subscriber would confirm the commit, and none of them can take over",
            "Start a physical standby, and list only physical standbys in synchronous_standby_names."),
    UNLOGGED(
            "the map's table is unlogged, so a crash or a failover would empty it",
            "Make it a logged table. doctor prints the statement for that.");

    private final String what;
    private final String wayOut;

    Obstacle(String what, String wayOut) {
        this.what = what;
        this.wayOut = wayOut;
    }

    public String what() {
        return what;
    }

    public String wayOut() {
        return wayOut;
    }
}
