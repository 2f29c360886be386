package io.throughline.mapstore.config;

import io.throughline.mapstore.PatchStatus.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The list of all changes that Throughline makes to Hazelcast. The package {@code hazelcast} installs them. The start log, health,
 * {@code doctor}, the keys under {@code speed-ups} and the tables of docs/reference/patches.md all come from this list.
 *
 * <p>Members tell these names to {@code doctor}, and users write those of speed-ups into throughline.yaml, so a name must not change.
 */
public enum Patch {
    JOIN_CHECK(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Turns away members of other grids, and members without Throughline.",
            "Such a member can join, and puts into its partitions reach no shard of this grid. Give each grid its"
                    + " own cluster-name."),
    MERGE_CHECK(
            Kind.CORRECTION,
            LackedBy.NONE,
            "Prevents a merge with another grid that has the same cluster name.",
            "Two grids can merge, and puts then reach the wrong shards. Give each grid its own cluster-name."),
    HEARTBEAT_CHECK(
            Kind.CORRECTION,
            LackedBy.STOCK,
            "Judges heartbeats by the cluster's clock, and ignores those that waited out a pause.",
            "A member whose clock is more than 3 s ahead refuses every operation. After a pause, a member "
                    + "believes for up to 5 s that it is still in the cluster, and may fence a healthy member. Keep the "
                    + "clocks in sync."),
    MEMBER_CONNECTIONS(
            Kind.CORRECTION,
            LackedBy.BOTH,
            "Connects to a paused member without occupying an I/O thread, and remembers the master after a slow join.",
            "A paused member can silence healthy members, which are then dropped. Enable advanced-network, which "
                    + "prevents that. A slow join can also stop migrations for a minute."),
    MIGRATION_BACKUPS(
            Kind.CORRECTION,
            LackedBy.BOTH,
            "Lets a write reach its backup replicas while its partition migrates.",
            "During a migration, a put can wait 5 s, and then return with fewer backup replicas. The row "
                    + "is not affected."),
    STORE_POOL_SIZE(
            Kind.CORRECTION,
            LackedBy.NONE,
            "Gives the map store's thread pool a thread for each partition.",
            "A failing shard can occupy all threads, and so block the other shards."),
    DUPLICATE_RETRIES(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Stops an operation from running twice at once when a member leaves.",
            "A put then ends as unknown after two minutes, and a get never ends. Later operations in the "
                    + "partition run twice, and a store may arrive late. Use a timeout, and retry."),
    BULK_WRITE_FAILURES(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Evicts the entries that a putAll or removeAll has changed in their rows before it failed.",
            "Gets return the old values of those entries until they expire."),
    CONDITIONAL_REMOVE(
            Kind.CORRECTION,
            LackedBy.NONE,
            "Ignores the delete that remove(key, value) sends before it has compared the value.",
            "The row is deleted although the call returns false."),
    AT_MOST_ONCE(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Does not repeat a write if its partition migrated after the store.",
            "A write can take effect twice, and a put can return its own value as the previous one."),
    WAITING_MIGRATIONS(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Lets a partition's running writes end before it migrates, and lets clients add their listeners to a new member first.",
            "Such a write is repeated or ends as unknown whenever a member joins or leaves. Listeners miss events when one joins."),
    MEMBER_RETRIES(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Does not repeat a member's own write if its owner left without an answer.",
            "An embedded member's processor can be applied up to three times. Call it from a client."),
    TRANSACTION_READS(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Makes transactions load the rows that are not in memory, and compare their own writes correctly.",
            "A transaction treats such a row as absent: putIfAbsent overwrites it, and a delete may be lost. Call"
                    + " getForUpdate(key) first."),
    TRANSACTION_LOCKS(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Holds a transaction's lock from the arrival of the request until the commit is stored.",
            "The lock does not keep other writers out. Use get, set, replace and remove instead of transactions."),
    COMMIT_OUTCOMES(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Makes a failed commit say which keys it has stored, also in XA and its recovery.",
            "A commit that has stored a part can be called refused, and an XA commit hides its failures. Do not use XA."),
    ROW_CONDITIONS(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Lets the row decide conditional writes, entry processors and getForUpdate.",
            "These calls decide in memory, and can overwrite a direct write or a change by SQL. Use the resilient map's putIfAbsent and replace."),
    PROCESSOR_VALUES(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Keeps the values that executeOnKeys has found until the processor has seen them.",
            "The processor gets null for a row whose entry has just expired."),
    INTERCEPTORS(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Calls interceptors once for each write and never for a load, and tells resilient clients which maps have any.",
            "putAll and fallbacks skip an interceptor, loaded rows pass through it twice, and a resilient put loses its"
                    + " deadline. Use no interceptor that changes values."),
    BACKUP_VALUES(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Sends backup replicas the owner's values instead of having them repeat the operation.",
            "Backup replicas load rows and run entry processors, and can keep a deleted value."),
    TIME_TO_LIVE(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Gives every entry a time to live that no lock extends, and copes with entries that expire during an operation.",
            "An entry with a time to live of 0 stays in memory for ever, even if SQL changes its row. setTtl "
                    + "writes the cached value back to the row. A slow delete can succeed and throw a NullPointerException."),
    INPUT_CHECK(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Refuses keys that were sent to the wrong partition, and input that members cannot deserialize.",
            "Such a key is retried for minutes, and such input fails without an error code."),
    TOLERANT_INDEXES(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Leaves out of an index the entries that it cannot hold, and has queries scan for them. An entry on which"
                    + " the predicate of a query cache or a listener fails counts as not matching.",
            "An attribute with mixed types makes gets fail, and also writes that were stored. Give each attribute"
                    + " one type."),
    ORDERED_LOAD_ALL(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Loads the keys of a loadAll in turn with the writes of their partition.",
            "loadAll can overwrite a newer put in memory, and makes other operations wait. Use getAll."),
    TRANSIENT_PUT_CHECK(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Refuses putTransient on an undeclared map.",
            "The value is accepted, and stays in memory only."),
    NEAR_CACHE_INVALIDATIONS(
            Kind.CORRECTION,
            LackedBy.ENTERPRISE,
            "Tells Near Caches of every change at once, also if their own client or member has caused it.",
            "A Near Cache serves an old value until its time to live is over."),
    ABANDONED_CONNECTIONS(
            Kind.CORRECTION,
            LackedBy.NONE,
            "Closes a client's other connections to a member when the client begins to use a new one.",
            "A write that has failed with its connection can arrive late, and overwrite the same client's later writes."),
    STACKED_STORES(
            Kind.SPEED_UP,
            LackedBy.ENTERPRISE,
            "Runs the writes of a batch on the thread that commits it.",
            "Each write waits on a thread of its own."),
    STACKED_PUT_ALL(
            Kind.SPEED_UP,
            LackedBy.ENTERPRISE,
            "Runs a putAll on the thread that commits it, even if it has several entries in a partition."
                    + " It needs stacked-stores and shared-commits.",
            "Each such partition waits on a thread of its own, and the call takes more commits."),
    EARLY_LOADS(
            Kind.SPEED_UP,
            LackedBy.ENTERPRISE,
            "Lets a cache miss wait for its row without a thread.",
            "Each miss waits on a thread of its own."),
    DIRECT_HITS(
            Kind.SPEED_UP,
            LackedBy.ENTERPRISE,
            "Answers a get from memory at once.",
            "Such a get waits for the stores of other keys in its partition."),
    GATHERED_HITS(
            Kind.SPEED_UP,
            LackedBy.ENTERPRISE,
            "Answers the gets and getAlls of clients from memory without an operation.",
            "Each get, and each partition of a getAll, runs as an operation."),
    GATHERED_MISSES(
            Kind.SPEED_UP,
            LackedBy.ENTERPRISE,
            "Loads the rows for the cache misses of clients without an operation. It needs gathered-hits.",
            "Each cache miss runs as an operation."),
    GATHERED_WRITES(
            Kind.SPEED_UP,
            LackedBy.BOTH,
            "Lets the sets and puts of clients that share a commit also share their backup messages. It needs gathered-hits and coalesced-writes.",
            "Each write runs Hazelcast's steps, and sends a message of its own to each backup replica."),
    SHARED_COMMITS(
            Kind.SPEED_UP,
            LackedBy.ENTERPRISE,
            "Lets the entries that a putAll or removeAll has for one partition share commits.",
            "Each of those entries waits for a commit of its own."),
    COMBINED_WRITES(
            Kind.SPEED_UP,
            LackedBy.ENTERPRISE,
            "Lets the queued puts of a partition share one commit.",
            "Each put of a hot key waits for a commit of its own."),
    COMBINED_PROCESSORS(
            Kind.SPEED_UP,
            LackedBy.ENTERPRISE,
            "Lets the queued entry processors of a partition share one commit.",
            "Each increment of a counter waits for a commit of its own."),
    MEMBER_READS(
            Kind.SPEED_UP,
            LackedBy.ENTERPRISE,
            "Reads the keys of a resilient Java map's getAll, or of its concurrent gets, from one message.",
            "The resilient map sends a get for each key."),
    MEMBER_EVICTIONS(
            Kind.SPEED_UP,
            LackedBy.ENTERPRISE,
            "Drops all keys that a resilient client's direct writes have outdated on this member with one message.",
            "The resilient map sends an eviction for each key."),
    STORE_POOL(
            Kind.SPEED_UP,
            LackedBy.NONE,
            "Gives the map store's pool threads of its own.",
            "The pool borrows Hazelcast's cached threads, which takes more thread switches."),
    COALESCED_WRITES(
            Kind.SPEED_UP,
            LackedBy.BOTH,
            "Writes the messages that a thread sends in a row to each socket at once.",
            "Each message is written separately."),
    INLINE_BACKUP_ACKS(
            Kind.SPEED_UP,
            LackedBy.BOTH,
            "Counts a backup replica's acknowledgement on the thread that reads it. It needs coalesced-writes.",
            "Each acknowledgement wakes a response thread."),
    PROMPT_MIGRATIONS(
            Kind.SPEED_UP,
            LackedBy.BOTH,
            "Announces each finished migration at once, promotes the backups of a lost member without a pause, and keeps clients from calling that member meanwhile.",
            "Migrations are announced in groups of ten, so migrating partitions stand still for longer. A promotion can wait 3 s."),
    HEAP_LIMITS(
            Kind.FEATURE,
            LackedBy.ENTERPRISE,
            "Limits the memory that entries, requests and answers take.",
            "Large values can fill the heap. Give members a heap that holds everything."),
    EXCUSED_BACKUPS(
            Kind.FEATURE,
            LackedBy.BOTH,
            "Answers writes without waiting for a backup replica that has stalled.",
            "Writes wait 5 s for their backup replicas on a stalled member, if that member or the key's owner lacks this patch."),
    MEMBER_LEASE(
            Kind.FEATURE,
            LackedBy.BOTH,
            "Replaces a silent member within seconds, and keeps it from serving its memory when it resumes.",
            "While any member lacks this patch, a silent member is replaced only after Hazelcast's heartbeat timeout of 11 s."),
    REFRESH_AHEAD(
            Kind.FEATURE,
            LackedBy.ENTERPRISE,
            "Reloads entries that are read shortly before they expire.",
            "The setting refresh-ahead has no effect, so entries expire as usual."),
    MAP_LOADING(
            Kind.FEATURE,
            LackedBy.ENTERPRISE,
            "Loads whole maps without blocking other operations.",
            "The setting initial-load has no effect, and loadAll without keys loads nothing. Use getAll."),
    WHOLE_MAP_CALLS(
            Kind.FEATURE,
            LackedBy.ENTERPRISE,
            "Lets size, queries, iterators and clear see all rows, and merges the errors of several partitions.",
            "The setting whole-map-calls has no effect on the member's own IMap, so those calls see memory only. A refused call on several keys may have stored a part."),
    GET_COUNTS(
            Kind.FEATURE,
            LackedBy.ENTERPRISE,
            "Counts how many gets were answered from memory.",
            "The metric throughline_gets stays at 0."),
    ROW_EXPIRY(
            Kind.FEATURE,
            LackedBy.ENTERPRISE,
            "Passes an entry's time to live to its row, and publishes the row's expiry to listeners.",
            "The member refuses to start if a map has entry-ttl: row."),
    USER_TABLES(
            Kind.FEATURE,
            LackedBy.ENTERPRISE,
            "Keeps in memory the row that a put has produced in a table of yours, after its defaults and triggers.",
            "The member refuses to start if a map names a table."),
    CHANGE_FEED(
            Kind.FEATURE,
            LackedBy.ENTERPRISE,
            "Drops the entries that others have changed, and keeps the rest beyond their time to live.",
            "The member refuses to start if a map has outside-writes: seen-at-once."),
    CLASS_ADVICE(
            Kind.FEATURE,
            LackedBy.NONE,
            "Tells a client what to do when a member lacks or refuses one of its classes.",
            "The error names the class, but neither member-jars nor allowed-packages."),
    SERIALIZED_ENTRIES(
            Kind.FEATURE,
            LackedBy.BOTH,
            "Stores keys and values as Hazelcast has serialized them, and keeps Compact schemas on the shards.",
            "The member refuses to start if a map has the format any."),
    MAP_SETTINGS(
            Kind.FEATURE,
            LackedBy.NONE,
            "Adds the store to a map's own settings when Hazelcast looks them up.",
            "The member refuses to start with a pattern or a map that has semantics: plain."),
    SECURITY(
            Kind.FEATURE,
            LackedBy.BOTH,
            "Encrypts connections, and checks certificates, logins and rights.",
            "The member refuses to start if throughline.yaml has the block security."),
    MANAGEMENT_CENTER_CHECK(
            Kind.FEATURE,
            LackedBy.NONE,
            "Refuses those requests of Management Center that could change rows.",
            "The member refuses to start if throughline.yaml has management-center-writes: false."),
    OBJECT_LISTS(
            Kind.FEATURE,
            LackedBy.NONE,
            "Leaves out of a client's getDistributedObjects our own executors and topic, and the kinds that Node.js does not have.",
            "That call fails in Node.js."),
    SHARED_VIEWS(
            Kind.FEATURE,
            LackedBy.BOTH,
            "Lets Python clients get the member list and the partition table from several members.",
            "If a Python client's first member freezes and is not ended, the client sends it calls until its own heartbeat times out, by default after 60 s.");

    /** Which members cannot have a patch. A stock member is one that Hazelcast's own code has started. */
    public enum LackedBy {
        NONE,
        STOCK,
        ENTERPRISE,
        BOTH;

        public boolean stock() {
            return this == STOCK || this == BOTH;
        }

        public boolean enterprise() {
            return this == ENTERPRISE || this == BOTH;
        }
    }

    private final Kind kind;
    private final LackedBy lackedBy;
    private final String purpose;
    private final String withoutIt;

    Patch(Kind kind, LackedBy lackedBy, String purpose, String withoutIt) {
        this.kind = kind;
        this.lackedBy = lackedBy;
        this.purpose = purpose;
        this.withoutIt = withoutIt;
    }

    public static List<Patch> of(Kind kind) {
        return Arrays.stream(values()).filter(patch -> patch.kind == kind).toList();
    }

    /** The name that users see, such as {@code stacked-stores}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Kind kind() {
        return kind;
    }

    public LackedBy lackedBy() {
        return lackedBy;
    }

    public String purpose() {
        return purpose;
    }

    /** What happens on a member that lacks it, and what helps there. */
    public String withoutIt() {
        return withoutIt;
    }
}
