package io.throughline.client;

import io.throughline.client.direct.DirectRead;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The reads of one getAllDirect, in groups that share a query. Each key is read as a fallback reads it, so it enters the overlay, and no
 * later get of this client returns an older value. For one thread.
 */
final class ManyDirectReads<V> {

    /** A group takes half of the places in {@link SideBySide}, so that a call has two queries under way at each shard. */
    private static final int PLACES = 32;

    private final String map;
    private final Fallbacks fallbacks;
    private final SideBySide<Group, Void> inTurn;
    private final Map<String, Group> filling = new HashMap<>();
    private final List<Group> behindWrites = new ArrayList<>();

    ManyDirectReads(String map, Fallbacks fallbacks) {
        this.map = map;
        this.fallbacks = fallbacks;
        this.inTurn = new SideBySide<>(fallbacks);
    }

    /** @param outcome ends later than the read if a member has to answer instead. The group keeps its places until then */
    void add(ResilientRead<V> read, CompletableFuture<Reading<V>> outcome) {
        Group group = groupOf(read.row());
        group.reads.add(read);
        group.outcomes.add(outcome);
    }

    private Group groupOf(DirectRead row) {
        if (fallbacks.order().isWriting(map, row.key())) {
            Group alone = new Group();
            behindWrites.add(alone);
            return alone;
        }
        String shard = row.shard();
        Group group = filling.get(shard);
        if (group == null || group.reads.size() == fallbacks.keysInOneQuery()) {
            group = new Group();
            filling.put(shard, group);
            inTurn.add(group, shard, group::start, group::refuse, PLACES);
        }
        return group;
    }

    /** Must be called once. Each read's result completes, also if it is never sent. */
    void start() {
        inTurn.start().forEach(Group::failWith);
        behindWrites.forEach(this::startAfterWrites);
    }

    private void startAfterWrites(Group alone) {
        DirectRead row = alone.reads.get(0).row();
        alone.failWith(fallbacks.order().read(KeyOrder.Target.of(map, row), true, () -> {
            CompletableFuture<Void> ended = new CompletableFuture<>();
            inTurn.startLater(ended, row.shard(), alone::start, alone::refuse, false);
            return ended;
        }));
    }

    private final class Group {

        private final List<ResilientRead<V>> reads = new ArrayList<>();
        private final List<CompletableFuture<Reading<V>>> outcomes = new ArrayList<>();

        void failWith(CompletableFuture<Void> ended) {
            Stages.whenDone(ended, (done, failure) -> {
                if (failure != null) {
                    reads.forEach(read -> read.result().completeExceptionally(failure));
                }
            });
        }

        CompletableFuture<Void> start() {
            ResilientRead.startDirectly(reads);
            return CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new));
        }

        /** Each read gets an error that names its own key. */
        RefusedException refuse(ErrorCode code, String what, String wayOut, @Nullable Throwable cause) {
            reads.forEach(read -> read.result().completeExceptionally(read.row().refused(code, what, wayOut, cause)));
            return reads.get(0).row().refused(code, what, wayOut, cause);
        }
    }
}
