package io.throughline.torture.nemesis;

import java.util.stream.Stream;

/** The faults by name, and how long each may last. */
public enum FaultName {
    KILL_MEMBER("kill-member", 0, 0, "SIGKILL to a member; the watch starts it again"),
    STALL_MEMBER(
            "stall-member",
            1,
            15,
            "SIGSTOP to a member for 1 to 15 s; after 2 s it is expelled, and its watchdog then kills it"),
    KILL_PRIMARY("kill-primary", 0, 0, "SIGKILL to a primary and its children; the watch promotes a standby"),
    STALL_PRIMARY("stall-primary", 1, 15, "SIGSTOP to a primary and its children; past some 7 s it is replaced"),
    KILL_STANDBY("kill-standby", 0, 0, "SIGKILL to a standby; the watch starts it again"),
    CUT_NETWORK("cut-network", 2, 15, "one member hears no other for 2 to 15 s; clients and shards are in its reach"),
    FILL_DISK("fill-disk", 3, 8, "a primary's disk, a small one of its own, is full for 3 to 8 s"),
    RESTART_ALL("restart-all", 0, 0, "SIGKILL to every member and every PostgreSQL node at once"),
    CLOCK("clock", 5, 15, "a member's wall clock jumps by up to a minute and back"),
    KILL_AHEAD(
            "kill-ahead",
            1,
            3,
            "a primary sends no WAL any more for 1 to 3 s, then SIGKILL; the watch promotes a standby"),
    REPLACE_WRITER(
            "replace-writer",
            14,
            15,
            "a shard's commits stall, so that a member's writes queue; its machine is stalled until"
                    + " others have replaced it"),
    /** After a longer stall the backup would be expelled, and could not be promoted. */
    PROMOTE_STALLED(
            "promote-stalled",
            1,
            1.5,
            "SIGSTOP to a backup for 1 to 1.5 s, then SIGKILL to an owner that has excused it, and SIGCONT"),
    LOCK_KEYS("lock-keys", 1, 3, "a client holds the locks of two keys: writes and evictions wait, reads don't"),
    CUT_LINK(
            "cut-link",
            12,
            20,
            "two members don't hear each other for 12 to 20 s, and everyone else does; the oldest drops one of them"),
    PAUSE_REPLAY("pause-replay", 1, 15, "a standby receives, and shows nothing new for 1 to 15 s"),
    SILENCE_PRIMARY(
            "silence-primary",
            20,
            60,
            "a primary answers nothing for 20 to 60 s; a standby is promoted, and the old host stays silent"),
    CUT_FEED("cut-feed", 1, 15, "with --keep-for: the connections to a shard's change feed are ended for 1 to 15 s"),
    DISABLE_TRIGGERS(
            "disable-triggers",
            1,
            15,
            "with --keep-for: the triggers of a shard's change feed are disabled for 1 to 15 s"),
    DROP_TRIGGERS(
            "drop-triggers",
            1,
            15,
            "with --keep-for: the triggers of a shard's change feed are dropped, and created again after 1 to 15 s"),
    RESTORE_SHARD(
            "restore-shard",
            0,
            0,
            "with --keep-for: a primary is restored from a base backup, which erases the notes of its change feed"),
    HOLD_BYTES(
            "hold-bytes",
            18,
            22,
            "what resilient clients send to a shard arrives only when their writes have failed and later ones are stored"),
    KILL_LOCKED(
            "kill-locked",
            16,
            18,
            "a client locks keys that were written directly, and holds them through SIGKILL to a member"),
    STALL_BRIEFLY(
            "stall-briefly",
            0.5,
            1.5,
            "SIGSTOP to a member for 0.5 to 1.5 s; clients fall back, and it stays in the cluster"),
    STALL_MACHINE(
            "stall-machine",
            2,
            15,
            "SIGSTOP to a member and its watchdog for 2 to 15 s; it resumes after it was expelled"),
    LATE_CONNECTION(
            "late-connection",
            9,
            10,
            "what a stock client sends to a member arrives only when it has logged in again and its later writes are stored"),
    LOSE_ANSWER(
            "lose-answer",
            0,
            0,
            "commits lose their answers, and resilient clients replace what those stored while a member is frozen"),
    REVIVE_PRIMARY(
            "revive-primary",
            1,
            3,
            "a primary is replaced and then runs again, unaware of it; a new resilient client has it as its first host"),
    BLOCK_LOG("block-log", 4, 8, "nobody reads a member's output for 4 to 8 s, and it has something to log"),
    SLOW_LINK("slow-link", 6, 8, "the members share 50 Mbit/s for 6 to 8 s, and a client sets a value of 12 MB"),
    PAUSE_HANDOVER(
            "pause-handover", 3, 4, "SIGTERM to a member, and SIGSTOP to another for 3 to 4 s as the handover begins");

    private final String text;
    private final double shortestSeconds;
    private final double longestSeconds;
    private final String deed;

    FaultName(String text, double shortestSeconds, double longestSeconds, String deed) {
        this.text = text;
        this.shortestSeconds = shortestSeconds;
        this.longestSeconds = longestSeconds;
        this.deed = deed;
    }

    /** As on the command line. */
    public String text() {
        return text;
    }

    /** What it does, in one line. */
    public String deed() {
        return deed;
    }

    /** Tells whether it strikes the change feed, which only a run with {@code --keep-for} has. */
    public boolean strikesFeed() {
        return this == CUT_FEED || this == DISABLE_TRIGGERS || this == DROP_TRIGGERS || this == RESTORE_SHARD;
    }

    /** Tells whether it brings its own keys and calls. */
    public boolean hasScript() {
        return this == HOLD_BYTES
                || this == KILL_LOCKED
                || this == LATE_CONNECTION
                || this == LOSE_ANSWER
                || this == REVIVE_PRIMARY;
    }

    int shortestMillis() {
        return (int) (shortestSeconds * 1_000);
    }

    int longestMillis() {
        return (int) (longestSeconds * 1_000);
    }

    /** @throws IllegalArgumentException if there is none of this name */
    public static FaultName of(String text) {
        return Stream.of(values())
                .filter(fault -> fault.text.equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no fault named '" + text + "'"));
    }
}
