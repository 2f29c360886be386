package io.throughline.mapstore.feature.loading;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.config.InitialLoad;
import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Pages.StoredKey;
import io.throughline.mapstore.table.UnusableKeys;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the rows that one shard has of a map into memory, as far as there is room. If the shard takes part in a move, the load begins again
 * wherever its partitions are then. Done once, by one thread; any may look at it.
 */
final class ShardLoad implements Runnable {

    /** Ends the work on a share that newer routes have replaced. */
    private static final class OutdatedException extends RuntimeException {}

    private static final Logger log = LoggerFactory.getLogger(ShardLoad.class);
    private static final long TELL_EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** One query reads 2 MB. */
    private static final int PAGES_EACH = 250;

    /** They take about 4 MiB at most. */
    private static final int LONG_KEYS_EACH = 64;

    /** Members put a map back in service at different moments. The loads of the shard's other maps wait behind this one. */
    private static final long OUTAGE_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final KeySources sources;
    private final Set<Integer> partitions;
    private final Table table;
    private final InitialLoad which;
    private final OwnersOfKeys owners;
    private final SpareMemory memory;
    private final int shards;
    private final Duration patience;
    private final BooleanSupplier closed;
    private volatile Share share;
    private volatile long pages = 1;
    private volatile long page;
    private final AtomicLong entries = new AtomicLong();
    private volatile boolean ended;
    private volatile String remark = "";
    private long toldNanos = System.nanoTime();

    /**
     * @param shards that share the memory
     * @param patience how long it is tried to go on before it fails
     */
    ShardLoad(
            KeySources sources,
            Share share,
            Table table,
            InitialLoad which,
            OwnersOfKeys owners,
            SpareMemory memory,
            int shards,
            Duration patience,
            BooleanSupplier closed) {
        this.sources = sources;
        this.share = share;
        this.partitions = share.partitions();
        this.table = table;
        this.which = which;
        this.owners = owners;
        this.memory = memory;
        this.shards = shards;
        this.patience = patience;
        this.closed = closed;
    }

    /** @throws RefusedException if the shard or the members don't answer for too long */
    @Override
    public void run() {
        try {
            onShares(partitions, this::load);
        } finally {
            ended = true;
        }
    }

    /** As {@link #run}, and does nothing. */
    void awaitShard() {
        onShares(partitions, this::countPages);
    }

    private void onShares(Set<Integer> wanted, Runnable work) {
        for (Share next : sources.shares(table, wanted)) {
            long before = entries.get();
            share = next;
            page = 0;
            try {
                work.run();
            } catch (OutdatedException moved) {
                entries.set(before);
                onShares(next.partitions(), work);
            }
        }
    }

    private void countPages() {
        pages = insist(() -> query(table.pages()::count));
    }

    private void load() {
        countPages();
        double part = (double) share.partitions().size() / partitions.size();
        long room = memory.entriesOf(map()) / shards;
        String since = which == InitialLoad.RECENT
                ? insist(() -> query(connection -> table.pages()
                        .newest(connection, pages, (long) (part * room), (long) (part * memory.allBytes() / shards))))
                : Table.Pages.EVER;
        UnusableKeys unusable = new UnusableKeys(table);
        while (page < pages) {
            if (entries.get() >= room || memory.isFull()) {
                remark = "memory has no room for more";
                break;
            }
            entries.addAndGet(insist(() -> loadPages(since, unusable)));
            page = end();
            tell();
        }
        insist(() -> sources.confirm(share));
        unusable.report().ifPresent(leftOut -> log.warn("The load of map {} has left out {}", map(), leftOut));
        log.info("{} of {}: {} entries loaded{}", map(), shard(), entries, remark.isEmpty() ? "" : "; " + remark);
    }

    /** Without a connection while the owners load: they need it. */
    private int loadPages(String since, UnusableKeys unusable) throws Exception {
        List<StoredKey> keys = query(connection -> table.pages().keys(connection, page, end(), since));
        int loaded = owners.load(
                keys.stream()
                        .filter(stored -> !stored.key().isOnlyDigest() && !unusable.leavesOut(stored.key()::toObject))
                        .toList(),
                share);
        List<StoredKey> digests =
                keys.stream().filter(stored -> stored.key().isOnlyDigest()).toList();
        for (int first = 0; first < digests.size() && !memory.isFull(); first += LONG_KEYS_EACH) {
            loaded += owners.load(
                    withWholeKeys(digests.subList(first, Math.min(digests.size(), first + LONG_KEYS_EACH))), share);
        }
        return loaded;
    }

    private List<StoredKey> withWholeKeys(List<StoredKey> digests) throws SQLException {
        Map<Key, Key> whole = query(connection ->
                table.wholeKeys(connection, digests.stream().map(StoredKey::key).toList()));
        return digests.stream()
                .map(stored -> new StoredKey(whole.getOrDefault(stored.key(), stored.key()), stored.bytes()))
                .filter(stored -> !stored.key().isOnlyDigest())
                .toList();
    }

    private long end() {
        return page + PAGES_EACH;
    }

    private <T> T query(Share.Query<T> query) throws SQLException {
        return sources.read(share, query);
    }

    private void tell() {
        if (System.nanoTime() - toldNanos > TELL_EVERY_NANOS) {
            toldNanos = System.nanoTime();
            log.info("{} of {}: {} entries loaded, {} % of the table looked at", map(), shard(), entries, percent());
        }
    }

    private <T> T insist(Callable<T> step) {
        Backoff backoff = new Backoff();
        long begin = System.nanoTime();
        while (!closed.getAsBoolean()) {
            try {
                T answer = step.call();
                remark = "";
                return answer;
            } catch (Exception failure) {
                if (sources.isOutdated(share)) {
                    throw new OutdatedException();
                }
                if (remark.isEmpty() && !Share.hasMoved(failure)) {
                    log.warn("{} of {}: the load waits: {}", map(), shard(), failure.toString());
                }
                remark = String.valueOf(failure.getMessage());
                long waited = System.nanoTime() - begin;
                Optional<CodedMessage> outage = CodedMessage.of(failure)
                        .filter(coded -> coded.code().equals(ErrorCode.MAP_OUT_OF_SERVICE.name()));
                if (outage.isPresent() && waited > Math.min(OUTAGE_PATIENCE_NANOS, patience.toNanos())) {
                    throw new RefusedException(
                            ErrorCode.MAP_OUT_OF_SERVICE, outage.get().story(), failure);
                }
                if (waited > patience.toNanos()) {
                    throw new RefusedException(
                            ErrorCode.SHARD_UNAVAILABLE,
                            "load of map '" + map() + "' (" + shard() + "): no answer for " + patience.toMillis()
                                    + " ms (read.timeout): " + remark + ". " + entries
                                    + " of its entries were loaded. Try again when the shard has a primary.",
                            failure);
                }
                backoff.pause();
            }
        }
        throw new CancellationException("this member is stopping");
    }

    String shard() {
        return share.shard();
    }

    String map() {
        return table.map();
    }

    long entries() {
        return entries.get();
    }

    int percent() {
        return ended ? 100 : (int) (100 * Math.min(page, pages) / Math.max(1, pages));
    }

    boolean ended() {
        return ended;
    }

    /** Such as why it doesn't go on. */
    String remark() {
        return remark.isEmpty() ? "" : shard() + ": " + remark;
    }
}
