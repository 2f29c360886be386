package io.throughline.client;

import io.throughline.client.ClientMeters.Operation;
import io.throughline.client.MemberBreakers.Permit;
import io.throughline.client.MemberBreakers.Work;
import io.throughline.client.direct.DirectRead;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.hazelcast.access.MemberReader;
import io.throughline.mapstore.hazelcast.access.MemberReader.Found;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The reads of one getAll or getEach. The keys of a member share a message and its timer, as long as nothing is wrong.
 *
 * <p><b>Invariant.</b> A message only ever brings values. Every other key becomes a {@link ResilientRead}, with what the message has left of
 * {@code fallback.cache-timeout}. So fallbacks, errors, the overlay and the opening of breakers are those of single gets.
 *
 * <p>For one thread, until it is started.
 */
final class ManyReads<K, V> {

    /** Begins the get of one key. */
    @FunctionalInterface
    interface SingleGet<V> {
        /** @param waited for how long the key's member has been waited for already */
        CompletableFuture<Reading<V>> start(DirectRead read, Duration waited);
    }

    private record Wanted<V>(DirectRead read, CompletableFuture<Reading<V>> result) {}

    private final String map;
    private final @Nullable MemberReader reader;
    private final RowObjects objects;
    private final Fallbacks fallbacks;
    private final SingleGet<V> singleGet;
    private final SideBySide<K, Reading<V>> singles;
    private final List<Wanted<V>> wanted = new ArrayList<>();
    private final List<Wanted<V>> behindWrites = new ArrayList<>();

    ManyReads(
            String map,
            @Nullable MemberReader reader,
            RowObjects objects,
            Fallbacks fallbacks,
            SingleGet<V> singleGet) {
        this.map = map;
        this.reader = reader;
        this.objects = objects;
        this.fallbacks = fallbacks;
        this.singleGet = singleGet;
        this.singles = new SideBySide<>(fallbacks);
    }

    void add(K key, DirectRead read) {
        CompletableFuture<Reading<V>> result = singles.addForLater(key);
        if (result != null) {
            wanted.add(new Wanted<>(read, result));
        }
    }

    /** Adds a key of which the calling thread has an unfinished write. */
    void addBehindWrites(K key, DirectRead read) {
        CompletableFuture<Reading<V>> result = singles.addForLater(key);
        if (result != null) {
            behindWrites.add(new Wanted<>(read, result));
        }
    }

    void add(K key, RefusedException refused) {
        singles.add(key, refused);
    }

    void addAnswered(K key, Reading<V> copy) {
        singles.addAnswered(key, copy);
    }

    /** Must be called once. The results are in the order in which their keys were added. */
    Map<K, CompletableFuture<Reading<V>>> start() {
        Map<K, CompletableFuture<Reading<V>>> results = singles.start();
        behindWrites.forEach(this::getAfterWrites);
        if (reader == null) {
            wanted.forEach(key -> getSingly(key, Duration.ZERO));
            return results;
        }
        Map<UUID, OfMember> members = new HashMap<>();
        for (Wanted<V> key : wanted) {
            UUID owner = reader.ownerOf(key.read().partition());
            if (owner == null
                    || !fallbacks.overlay().trustsCache(map, key.read().key())) {
                getSingly(key, Duration.ZERO);
            } else {
                members.computeIfAbsent(owner, first -> new OfMember(reader, owner))
                        .add(key);
            }
        }
        members.values().forEach(member -> member.sendFrom(0));
        return results;
    }

    private void getAfterWrites(Wanted<V> key) {
        var unused = fallbacks.order().read(KeyOrder.Target.of(map, key.read()), true, () -> {
            getSingly(key, Duration.ZERO);
            return key.result();
        });
    }

    private void getSingly(Wanted<V> key, Duration waited) {
        DirectRead read = key.read();
        singles.startLater(
                key.result(), read.shard(), () -> singleGet.start(read, waited), read::refused, !waited.isZero());
    }

    /** One member's keys. It has one message under way at a time. */
    private final class OfMember {

        private final MemberReader messages;
        private final UUID member;
        private final Map<String, Optional<Permit>> permitsByShard = new HashMap<>();
        private final List<Wanted<V>> keys = new ArrayList<>();

        OfMember(MemberReader messages, UUID member) {
            this.messages = messages;
            this.member = member;
        }

        void add(Wanted<V> key) {
            if (permitsByShard
                    .computeIfAbsent(key.read().shard(), this::permitFor)
                    .isPresent()) {
                keys.add(key);
            } else {
                getSingly(key, Duration.ZERO);
            }
        }

        private Optional<Permit> permitFor(String shard) {
            return Optional.ofNullable(
                    messages.canAsk(member) ? fallbacks.breakers().askIfWell(member, shard, Work.READ) : null);
        }

        /** The member gets half of the time, so that a key which it leaves unanswered can still be served from memory. */
        void sendFrom(int first) {
            if (keys.size() - first < 2 || fallbacks.isClosed()) {
                getSinglyFrom(first);
                return;
            }
            List<Wanted<V>> sent = keys.subList(first, Math.min(keys.size(), first + MemberReader.MOST_KEYS));
            Duration timeout = fallbacks.config().cacheTimeout();
            long begun = System.nanoTime();
            CompletableFuture<List<@Nullable Found>> answer = new CompletableFuture<>();
            Stages.whenDone(answer, (values, never) -> {
                if (take(sent, values, begun)) {
                    sendFrom(first + sent.size());
                } else {
                    getSinglyFrom(first + sent.size()); // Further messages would pile up behind whatever is slow.
                }
            });
            var read = messages.read(
                    member, sent.stream().map(key -> key.read().key()).toList(), timeout.dividedBy(2));
            Future<?> timer = fallbacks.after(timeout, () -> answer.complete(Collections.nCopies(sent.size(), null)));
            Stages.whenDone(read, (values, failure) -> {
                if (failure == null) {
                    answer.complete(values);
                    timer.cancel(false);
                }
            });
        }

        private void getSinglyFrom(int first) {
            keys.subList(first, keys.size()).forEach(key -> getSingly(key, Duration.ZERO));
        }

        /** Returns whether all keys were answered. */
        private boolean take(List<Wanted<V>> sent, List<@Nullable Found> values, long begunNanos) {
            Duration waited = Duration.ofNanos(System.nanoTime() - begunNanos);
            Map<String, Integer> answeredByShard = new HashMap<>();
            for (int index = 0; index < sent.size(); index++) {
                if (values.get(index) == null) {
                    getSingly(sent.get(index), waited);
                } else {
                    answeredByShard.merge(sent.get(index).read().shard(), 1, Integer::sum);
                }
            }
            permitsByShard.forEach((shard, permit) ->
                    permit.ifPresent(given -> given.answered(answeredByShard.getOrDefault(shard, 0))));
            objects.whereValuesMayBeRead().execute(() -> complete(sent, values, begunNanos));
            return !values.contains(null);
        }
    }

    private void complete(List<Wanted<V>> sent, List<@Nullable Found> values, long begunNanos) {
        Runnable count = fallbacks.meters().getsFromCache(begunNanos);
        for (int index = 0; index < sent.size(); index++) {
            Found found = values.get(index);
            if (found != null) {
                complete(sent.get(index).result(), found, count, begunNanos);
            }
        }
    }

    private void complete(CompletableFuture<Reading<V>> result, Found found, Runnable count, long begunNanos) {
        try {
            Reading<V> reading = objects.fromMember(found.value());
            count.run();
            result.complete(reading);
        } catch (RuntimeException | Error unreadable) {
            fallbacks.meters().done(Operation.GET, begunNanos, null, unreadable);
            result.completeExceptionally(unreadable);
        }
    }
}
