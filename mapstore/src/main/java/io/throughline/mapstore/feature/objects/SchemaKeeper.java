package io.throughline.mapstore.feature.objects;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.compact.SchemaRows;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.hook.DurableSchemas;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardErrands;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.statement.SchemaStatement;
import io.throughline.mapstore.store.ClientErrors;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member's Compact schemas on the shards.
 *
 * <p>Every shard gets every schema, so that each shard's backup can be read by itself. A schema counts as stored as soon as one shard
 * that is in use has it durably, because a failing shard must not hold up the others. That is enough, since a starting member reads all
 * those shards. Thread-safe.
 */
final class SchemaKeeper implements DurableSchemas.Store, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SchemaKeeper.class);

    private static final Duration PAUSE = Duration.ofMillis(500);

    private final DurableSchemas service;
    private final SchemaStatement statement;
    private final Duration timeout;
    private final GridConfig config;
    private final List<ShardPool> pools;
    private final List<Shard> shards = new CopyOnWriteArrayList<>();

    /** The schemas that an added shard needs. */
    private final Set<CompactSchema> known = ConcurrentHashMap.newKeySet();

    /** Each future completes when the first shard has the schema. */
    private final Map<Long, CompletableFuture<Void>> schemas = new ConcurrentHashMap<>();

    private SchemaKeeper(MemberInternals member, GridConfig config, List<ShardPool> pools, Placement routes) {
        this.config = config;
        this.service = DurableSchemas.of(member);
        this.statement = new SchemaStatement(CommitGuard.of(config));
        this.timeout = config.write().timeout();
        this.pools = pools;
        followShards(routes);
    }

    /**
     * Gives the member the schemas of all shards, and each shard those that it lacks. Call it before the member joins.
     *
     * @throws StartRefusedException if the member cannot keep schemas, or a shard in use cannot be read
     */
    static SchemaKeeper start(MemberInternals member, GridConfig config, List<ShardPool> pools, Placement routes) {
        SchemaKeeper keeper = new SchemaKeeper(member, config, pools, routes);
        keeper.exchange();
        return keeper;
    }

    /** Gives all schemas to the shards that have been added, and forgets those that have been removed. It does not wait. */
    void followShards(Placement routes) {
        for (ShardPool pool : pools) {
            if (shards.stream().noneMatch(shard -> shard.pool.equals(pool))) {
                Shard added = new Shard(pool);
                shards.add(added);
                known.forEach(
                        schema -> added.store(schema, schemas.getOrDefault(schema.id(), new CompletableFuture<>())));
            }
        }
        List<Shard> removed =
                shards.stream().filter(shard -> !pools.contains(shard.pool)).toList();
        shards.removeAll(removed);
        removed.forEach(shard -> shard.errands.close());
        shards.forEach(shard -> shard.follow(routes));
    }

    private void exchange() {
        Map<Shard, Set<CompactSchema>> found = new HashMap<>();
        for (Shard shard : shards) {
            try {
                found.put(shard, shard.read());
            } catch (SQLException e) {
                if (shard.inUse.isDone()) {
                    throw new StartRefusedException(
                            shard.pool.shard() + ": the Compact schemas cannot be read: " + e.getMessage()
                                    + ". Start again when the shard has a primary",
                            e);
                }
                // It gets all schemas if it comes back.
                found.put(shard, Set.of());
            }
        }
        Set<CompactSchema> all = new HashSet<>();
        found.values().forEach(all::addAll);
        restore(all);
        found.forEach((shard, own) -> all.stream()
                .filter(schema -> !own.contains(schema))
                .forEach(schema -> shard.store(schema, new CompletableFuture<>())));
        service.keepIn(this);
    }

    /** Returns the schemas that were new to this member. */
    private List<CompactSchema> restore(Set<CompactSchema> found) {
        List<CompactSchema> unknown =
                found.stream().filter(schema -> !has(schema.id())).toList();
        service.restore(unknown);
        known.addAll(unknown);
        unknown.forEach(schema -> schemas.computeIfAbsent(schema.id(), id -> new CompletableFuture<>())
                .complete(null));
        return unknown;
    }

    private void copyToAllShards(CompactSchema schema) {
        shards.forEach(shard -> shard.store(schema, new CompletableFuture<>()));
    }

    /** Tells whether a shard has an object's schema. If not, the shards are read again, in case somebody has restored it. */
    boolean isStored(long id) {
        // The id was read in big-endian order, and a cluster may serialize in the other.
        if (has(id) || has(Long.reverseBytes(id))) {
            return true;
        }
        lookAgain();
        return false;
    }

    private boolean has(long id) {
        CompletableFuture<Void> stored = schemas.get(id);
        return stored != null && stored.isDone();
    }

    @Override
    public CompletableFuture<Void> store(CompactSchema schema) {
        if (Stream.concat(Stream.of(schema.typeName()), schema.fieldNames().stream())
                .anyMatch(name -> name.indexOf(0) >= 0)) {
            return CompletableFuture.failedFuture(
                    refusal(ErrorCode.VALUE_TEXT_INVALID, schema, "one of its names holds a NUL", "Rename it."));
        }
        CompletableFuture<Void> stored = schemas.computeIfAbsent(schema.id(), id -> {
            CompletableFuture<Void> first = new CompletableFuture<>();
            known.add(schema);
            shards.forEach(shard -> shard.store(schema, first));
            return first;
        });
        return stored.copy()
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(late -> {
                    throw refusal(
                            ErrorCode.SHARD_UNAVAILABLE,
                            schema,
                            "no shard has stored it within " + timeout.toMillis() + " ms (write.timeout)"
                                    + shards.get(0).lastFailure(),
                            "Try again when a shard has a primary and a quorum.");
                });
    }

    private static RuntimeException refusal(ErrorCode code, CompactSchema schema, String what, String wayOut) {
        return ClientErrors.of(new RefusedException(
                code,
                "the Compact schema of " + schema.typeName() + " was not registered: " + what + ". Nothing was stored. "
                        + wayOut,
                null));
    }

    @Override
    public void lookAgain() {
        shards.forEach(Shard::readInBackground);
    }

    @Override
    public void close() {
        shards.forEach(shard -> shard.errands.close());
    }

    /** The work for one shard. */
    private final class Shard {

        private final ShardPool pool;
        private final ShardErrands errands;
        private final AtomicBoolean reading = new AtomicBoolean();

        /** Is complete while the grid cannot start without this shard. */
        private volatile CompletableFuture<Void> inUse = new CompletableFuture<>();

        Shard(ShardPool pool) {
            this.pool = pool;
            this.errands = new ShardErrands("throughline-schemas-", pool);
        }

        void follow(Placement routes) {
            if (routes.uses(pool.shard(), config)) {
                inUse.complete(null);
            } else if (inUse.isDone()) {
                inUse = new CompletableFuture<>();
            }
        }

        /** Leaves out damaged rows. Only the entries that need them fail. */
        Set<CompactSchema> read() throws SQLException {
            List<CompactSchema> rows;
            try (ShardConnection connection = pool.connect()) {
                rows = SchemaRows.read(connection.jdbc());
            }
            Set<CompactSchema> intact = new HashSet<>();
            for (CompactSchema schema : rows) {
                if (Serialization.isIntact(schema)) {
                    intact.add(schema);
                } else {
                    log.warn(
                            "{}: the row with id {} in {} is damaged, and is ignored",
                            pool.shard(),
                            schema.id(),
                            SchemaRows.TABLE);
                }
            }
            return intact;
        }

        /** The pause limits how often many failing gets can make a member read the table. */
        void readInBackground() {
            if (reading.compareAndSet(false, true)) {
                errands.execute(() -> {
                    try {
                        restore(read()).forEach(SchemaKeeper.this::copyToAllShards);
                    } catch (SQLException e) {
                        log.warn("{}: the Compact schemas cannot be read: {}", pool.shard(), e.getMessage());
                    } finally {
                        pause();
                        reading.set(false);
                    }
                });
            }
        }

        /** Tries until it succeeds or the member ends. */
        void store(CompactSchema schema, CompletableFuture<Void> stored) {
            var unused = errands.write(
                            connection -> statement.store(connection, schema),
                            reason -> log.warn(
                                    "{} has not stored the Compact schema of {}, and is asked again: {}",
                                    pool.shard(),
                                    schema.typeName(),
                                    reason))
                    .thenCompose(written -> inUse)
                    .thenAccept(stored::complete);
        }

        String lastFailure() {
            return errands.lastFailure()
                    .map(reason -> "; " + pool.shard() + ": " + reason)
                    .orElse("");
        }

        private void pause() {
            try {
                Thread.sleep(PAUSE.toMillis());
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
