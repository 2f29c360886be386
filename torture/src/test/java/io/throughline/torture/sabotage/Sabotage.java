package io.throughline.torture.sabotage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A mechanism that is taken out, by changing texts in the product's classes, or emptying methods, as they are loaded. */
@SuppressWarnings("ImmutableEnumChecker") // the lists and maps are unmodifiable copies
enum Sabotage {
    /** Members that were replaced write on. The lease, a batch's cutoff or a claim's condition would stop those writes too. */
    WRITER_CHECK(
            Run.of("replace-writer").with(8, "java", "claim"),
            Map.of(
                    "epoch = ? AND NOT fenced", "(epoch = ? OR true)",
                    "> ? THEN '%s' ELSE 'work_mem'", "> ? AND false THEN '%s' ELSE 'work_mem'"),
            EmptyMethod.ROW_CONDITIONS,
            new EmptyMethod("io/throughline/mapstore/writer/ShardWriter", "requireLease")),

    /** Attempts that their clients gave up on overwrite what came after. */
    ROW_GUARD(
            Run.of("stall-briefly"),
            Map.of(
                    "WHERE batch.deadline BETWEEN %s AND %s + ? AND",
                            "WHERE (batch.deadline BETWEEN %s AND %s + ? OR true) AND",
                    "WHERE row.not_before < -excluded.not_before AND %s",
                            "WHERE (row.not_before < -excluded.not_before AND %s OR true)",
                    "WHERE batch.deadline BETWEEN %s AND %s AND %s",
                            "WHERE (batch.deadline BETWEEN %s AND %s OR true) AND %s",
                    "WHERE row.not_before < excluded.admitted[2] AND", "WHERE")),

    /** An operation that is sent again takes effect again. */
    IDEMPOTENT_RETRY(
            Run.of("stall-briefly,kill-member,kill-primary"),
            Map.of(
                    "(row.attempts IS NULL OR excluded.attempts[1] <> ALL (row.attempts))", "true",
                    "(row.attempts IS NULL OR given.id <> ALL (row.attempts))", "true",
                    "(row.attempts IS NULL OR excluded.admitted[1] <> ALL (row.attempts))", "true")),

    /** A client reads from memory what it wrote past it. */
    OVERLAY(
            Run.of("stall-briefly,lock-keys").with(4, "resilient", "mixed,burst"),
            new EmptyMethod("io/throughline/client/Overlay", "has")),

    /** Commits don't wait for standbys, and nobody notices. */
    SYNCHRONOUS_COMMIT(
            Run.of("kill-ahead"),
            Map.of(
                    "current_setting('synchronous_commit') IN ('on', 'remote_apply')",
                    "set_config('synchronous_commit', 'local', true) = 'local'",
                    "sender.flush_lsn >= ?::pg_lsn",
                    "?::pg_lsn IS NOT NULL")),

    /** Puts are acknowledged that are on no shard. */
    LOST_STORE(Run.of("kill-standby"), new EmptyMethod("io/throughline/mapstore/store/GridMapStore", "store")),

    /** {@code executeOnKeys} hands a processor null for an entry that expires while other keys are loaded. {@code RowDecides} would hide that. */
    PROCESSOR_OVERWRITES_ROWS(
            Run.of("none").with(3, "java", "bulk"),
            List.of(),
            EmptyMethod.ROW_CONDITIONS,
            new EmptyMethod("io/throughline/mapstore/hazelcast/correction/record/HeldValues", "inPlaceOf")),

    /** A transaction takes its lock only when its turn has come, so other writers get past it. Its commit does not check the row. */
    TRANSACTION_LOCKS(
            Run.of("none").with(3, "java", "locked"),
            List.of(
                    OtherClass.uncorrected("tx/TxnLockAndGetOperation"),
                    OtherClass.uncorrected("tx/TxnSetOperation"),
                    OtherClass.uncorrected("tx/TxnDeleteOperation")),
            new EmptyMethod("io/throughline/mapstore/hazelcast/correction/record/TransactionRows", "concern"),
            new EmptyMethod("io/throughline/mapstore/hazelcast/correction/record/TransactionLocks", "arrived"),
            new EmptyMethod("io/throughline/mapstore/hazelcast/correction/record/TransactionLocks", "ended")),

    /** A key that was sent to another partition than its own is acknowledged and not stored. */
    PARTITIONING_STRATEGY(
            Run.of("none").with(4, "strategy", "routed"),
            List.of(new OtherClass(
                    "io/throughline/mapstore/store/GridMapStore",
                    "io/throughline/mapstore/hazelcast/access/HazelcastRuntime",
                    "io/throughline/torture/sabotage/EveryThread")),
            new EmptyMethod("io/throughline/mapstore/hazelcast/correction/record/InputCheck", "checkKey")),

    /** Backups run an entry processor again, on what they hold or load themselves. */
    BACKUPS_LOAD(
            Run.of("none").with(3, "java", "sum"),
            List.of(OtherClass.uncorrected("operation/EntryOperation")),
            new EmptyMethod(
                    "io/throughline/mapstore/hazelcast/correction/record/GridRecordStore", "loadRecordOrNull", true),
            new EmptyMethod(
                    "io/throughline/mapstore/hazelcast/correction/record/GridRecordStore",
                    "putBackupForEntryProcessor",
                    true)),

    /** Conditional writes and entry processors decide on memory, and overwrite what resilient clients have written. */
    ROW_DECIDES(new Run("none", "java,java,resilient,resilient", "count,list"), EmptyMethod.ROW_CONDITIONS),

    /** An expired row counts as an entry until it is purged. */
    ROW_EXPIRY(Run.of("none").with(3, "java", "timed"), Map.of("expires_at > now())]]", "expires_at IS NOT NULL)]]")),

    /** A resilient client's single eviction counts as an application's, and deletes the row of a plain map. */
    EVICTION_MARK(
            Run.of("none").with(3, "resilient", "plain"),
            List.of(),
            new EmptyMethod("io/throughline/mapstore/hazelcast/access/ClientEvictor", "takesMessages"),
            new EmptyMethod("io/throughline/mapstore/hazelcast/access/CopyEviction", "isMarked")),
    /** Combined writes store the first value of a key instead of the last. */
    FIRST_VALUE(
            Run.of("none").with(2, "java", "hot,hot-count"),
            new OtherCall("io/throughline/mapstore/feature/combining/RunRow", "check")),
    /** Combined writes are acknowledged although their commit has failed. */
    FAILED_COMMIT(
            Run.of("silence-primary").with(3, "java", "hot,hot-count"),
            new OtherCall("io/throughline/mapstore/feature/combining/RunRow", "await")),
    /** Processors are combined while partitions move without waiting for them, and Hazelcast repeats those that are stored already. */
    REPEATED_PROCESSOR(
            Run.of("kill-member").with(5, "java", "hot-count"),
            new OtherCall("io/throughline/mapstore/feature/combining/Runs", "getPartitionStateStamp"),
            new OtherCall("io/throughline/mapstore/hazelcast/correction/record/WaitingPartition", "isLocal"),
            new OtherCall("io/throughline/mapstore/feature/combining/QueuedCall", "answer")),
    /** Whole-map calls leave out the rows of some partitions. */
    SHORT_SCAN(
            Run.of("none").with(3, "java", "timed"),
            Map.of(")]]<< AND map = ?>>", ")]] AND partition > 50<< AND map = ?>>")),
    /** A promoted member keeps its copies, although it was excused as a backup and has missed writes. */
    EXCUSED_BACKUPS(
            Run.of("promote-stalled").with(6, "java", "reg,list,count,hot-count,hot-plain-count"),
            new EmptyMethod("io/throughline/mapstore/feature/excuses/PromotedCopies", "check")),
    /** Attempts are combined without a wait and stored as an ordinary put, so the row neither judges nor remembers them. */
    COMBINED_ATTEMPTS(
            Run.of("stall-briefly").with(4, "resilient", "burst,plain-burst"),
            new OtherCall("io/throughline/mapstore/feature/combining/QueuedCall", "getInvocationTime"),
            new OtherCall("io/throughline/mapstore/feature/combining/RunRow", "overwriting")),
    /** A batch of direct writes sends the oldest write of a key, and skips the newer ones. */
    SKIPPED_WRITES(
            Run.of("stall-briefly").with(2, "resilient", "burst,plain-burst"),
            new OtherCall("io/throughline/client/direct/KeyWrites", "max")),
    /** A member answers a batch of evictions as done, and keeps its copies. */
    BATCHED_EVICTIONS(
            Run.of("none").with(1, "resilient", "lasting"),
            new OtherCall("io/throughline/mapstore/hazelcast/speedup/MemberEvictions", "evictIfAbsent"));

    /** Makes the class {@code owner} use another class wherever it names {@code used}. All names are as in class files. */
    record OtherClass(String owner, String used, String other) {

        /** Leaves an operation to Hazelcast's own steps: no operation is an instance of {@code Void}. */
        private static OtherClass uncorrected(String operation) {
            return new OtherClass(
                    "io/throughline/mapstore/hazelcast/correction/record/Corrections",
                    "com/hazelcast/map/impl/" + operation,
                    "java/lang/Void");
        }

        byte[] applied(byte[] classFile) {
            return ClassTexts.replaced(classFile, Map.of(used, other));
        }
    }

    /**
     * One that does nothing, returns false, or returns its argument.
     *
     * @param owner as in class files
     * @param inherited whether the method that it overrides runs instead
     */
    record EmptyMethod(String owner, String name, boolean inherited) {

        static final EmptyMethod ROW_CONDITIONS =
                new EmptyMethod("io/throughline/mapstore/hazelcast/correction/record/RowDecides", "dependsOnValue");

        EmptyMethod(String owner, String name) {
            this(owner, name, false);
        }
    }

    /**
     * A torture under which it shows.
     *
     * @param faults as its option
     * @param clients likewise
     * @param keys likewise; empty for all
     */
    private record Run(String faults, String clients, String keys) {

        private static Run of(String faults) {
            return new Run(faults, "java,java,resilient,resilient,resilient", "");
        }

        private Run with(int count, String kind, String used) {
            return new Run(faults, String.join(",", Collections.nCopies(count, kind)), used);
        }

        private List<String> options() {
            List<String> options = new ArrayList<>(List.of("--faults=" + faults, "--clients=" + clients));
            // The sabotages remove code that text keys and values pass through.
            options.addAll(List.of("--key-format=text", "--value-format=text"));
            if (!keys.isEmpty()) {
                options.add("--keys=" + keys);
            }
            return options;
        }
    }

    private final Run run;
    private final Map<String, String> texts;
    private final List<EmptyMethod> emptied;
    private final List<OtherClass> otherClasses;
    private final List<OtherCall> otherCalls;

    Sabotage(Run run, Map<String, String> texts, EmptyMethod... emptied) {
        this.run = run;
        this.texts = Map.copyOf(texts);
        this.emptied = List.of(emptied);
        this.otherClasses = List.of();
        this.otherCalls = List.of();
    }

    Sabotage(Run run, EmptyMethod emptied) {
        this(run, List.of(), emptied);
    }

    Sabotage(Run run, List<OtherClass> otherClasses, EmptyMethod... emptied) {
        this.run = run;
        this.texts = Map.of();
        this.emptied = List.of(emptied);
        this.otherClasses = List.copyOf(otherClasses);
        this.otherCalls = List.of();
    }

    Sabotage(Run run, OtherCall... otherCalls) {
        this.run = run;
        this.texts = Map.of();
        this.emptied = List.of();
        this.otherClasses = List.of();
        this.otherCalls = List.of(otherCalls);
    }

    List<OtherCall> otherCalls() {
        return otherCalls;
    }

    boolean needsFaults() {
        return !run.faults().equals("none");
    }

    List<OtherClass> otherClasses() {
        return otherClasses;
    }

    /** Of {@code ./grid torture}, under which it shows. */
    List<String> options() {
        return run.options();
    }

    /** What stands in the place of what. */
    Map<String, String> texts() {
        return texts;
    }

    List<EmptyMethod> emptied() {
        return emptied;
    }

    /**
     * The class as it is to be; the same array where nothing changes.
     *
     * @param owner as in class files
     */
    byte[] applied(String owner, byte[] classFile) {
        byte[] result = ClassTexts.replaced(classFile, texts);
        for (EmptyMethod method : emptied) {
            if (method.owner().equals(owner)) {
                result = Emptied.in(result, method.name(), method.inherited());
            }
        }
        for (OtherClass other : otherClasses) {
            if (other.owner().equals(owner)) {
                result = other.applied(result);
            }
        }
        for (OtherCall other : otherCalls) {
            if (other.owner().equals(owner)) {
                result = other.applied(result);
            }
        }
        return result;
    }

    /** As on the command line, such as {@code row-guard}. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Sabotage named(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
