package io.throughline.member.console;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.ExecutionCallback;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IExecutorService;
import io.throughline.mapstore.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last that every other member told of itself, also of those that don't answer, and, for a quarter of an hour, of those that
 * are gone. They are asked over the cluster's own connections, as health may be served on loopback only. Each is asked one thing at a time, so
 * that nothing piles up before one that is stalled. A member that has left in order is not missed while the grid has its intended size.
 * Thread-safe.
 */
final class OtherMembers {

    private static final Logger log = LoggerFactory.getLogger(OtherMembers.class);

    static final String EXECUTOR = "throughline-console";

    /** What is younger is as good as new, however many pages are open. */
    private static final Duration FRESH = Duration.ofMillis(900);

    /** Longer than a member that has much to do takes; who takes longer is called silent. */
    static final Duration PATIENCE = Duration.ofSeconds(1);

    private static final Duration REMEMBERED = Duration.ofMinutes(15);
    private static final int MOST_GONE = 20;

    /**
     * @param ageMillis how long ago it said so; negative if it never answered
     * @param state {@code ready}, {@code not-ready}, {@code silent}, {@code gone}, or {@code unknown} for one that has no figures
     */
    record Answer(
            @Nullable MemberFigures figures, MemberIdentity identity, String address, long ageMillis, String state) {}

    private final class Known {

        final MemberIdentity identity;
        final String address;
        final boolean tells;
        final Samples samples = new Samples();

        @Nullable
        MemberFigures figures;

        long answeredNanos;
        long askedNanos;
        boolean isAsked;
        boolean isGone;
        boolean hasHandedOver;
        long goneNanos;

        Known(Member member) {
            this.identity = MemberIdentity.of(member);
            this.address = Addresses.of(member);
            this.tells = MemberIdentity.isToldBy(member);
        }

        Answer answer(long since) {
            MemberFigures told = figures;
            String state = isGone
                    ? "gone"
                    : !tells ? "unknown" : isSilent() ? "silent" : told == null ? "not-ready" : told.state();
            return new Answer(
                    told == null ? null : told.with(since < 0 ? samples.last() : samples.since(since)),
                    identity,
                    address,
                    told == null ? -1 : millisSince(answeredNanos),
                    state);
        }

        boolean isSilent() {
            return isAsked && nanoTime.getAsLong() - askedNanos >= PATIENCE.toNanos();
        }
    }

    private final HazelcastInstance hazelcast;
    private final IExecutorService executor;
    private final IntSupplier intendedSize;
    private final LongSupplier nanoTime;
    private final Map<UUID, Known> members = new HashMap<>();

    OtherMembers(HazelcastInstance hazelcast, IntSupplier intendedSize, LongSupplier nanoTime) {
        this.intendedSize = intendedSize;
        this.hazelcast = hazelcast;
        this.executor = hazelcast.getExecutorService(EXECUTOR);
        this.nanoTime = nanoTime;
    }

    /** Only the event of its removal tells how a member has left. */
    void watch() {
        hazelcast.getCluster().addMembershipListener(new MembershipAdapter() {
            @Override
            public void memberRemoved(MembershipEvent event) {
                removed(event.getMember());
            }
        });
    }

    private synchronized void removed(Member member) {
        Known known = members.get(member.getUuid());
        if (known != null) {
            known.hasHandedOver = MemberIdentity.hasHandedOver(member);
        }
    }

    private long millisSince(long nanos) {
        return Duration.ofNanos(nanoTime.getAsLong() - nanos).toMillis();
    }

    /** Asks those whose last answer isn't new, and doesn't wait. */
    synchronized void ask() {
        Map<UUID, Member> present = hazelcast.getCluster().getMembers().stream()
                .filter(member -> !member.localMember())
                .collect(Collectors.toMap(Member::getUuid, member -> member));
        present.forEach((id, member) -> {
            Known known = members.computeIfAbsent(id, unknown -> new Known(member));
            boolean isFresh = known.figures != null && millisSince(known.answeredNanos) < FRESH.toMillis();
            if (known.tells && !known.isAsked && !isFresh) {
                ask(member, known);
            }
        });
        forget(present);
    }

    private void forget(Map<UUID, Member> present) {
        long now = nanoTime.getAsLong();
        List<String> addresses = present.values().stream().map(Addresses::of).toList();
        members.forEach((id, known) -> {
            if (!known.isGone && !present.containsKey(id)) {
                known.isGone = true;
                known.goneNanos = now;
            }
        });
        long size = hazelcast.getCluster().getMembers().stream()
                .filter(member -> !member.isLiteMember())
                .count();
        boolean isComplete = size >= intendedSize.getAsInt();
        members.values()
                .removeIf(known -> known.isGone
                        && ((known.hasHandedOver && isComplete)
                                || addresses.contains(known.address)
                                || now - known.goneNanos > REMEMBERED.toNanos()));
        members.entrySet().stream()
                .filter(member -> member.getValue().isGone)
                .sorted(Comparator.comparingLong(member -> now - member.getValue().goneNanos))
                .skip(MOST_GONE)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(members::remove);
    }

    private void ask(Member member, Known known) {
        known.isAsked = true;
        known.askedNanos = nanoTime.getAsLong();
        try {
            executor.submitToMember(new AskFigures(known.samples.lastTime()), member, new ExecutionCallback<byte[]>() {
                @Override
                public void onResponse(byte[] json) {
                    answered(known, read(known, json));
                }

                @Override
                public void onFailure(Throwable failure) {
                    log.debug("{} didn't tell its figures", known.address, failure);
                    answered(known, null);
                }
            });
        } catch (RejectedExecutionException | IllegalStateException ending) {
            log.debug("{} can't be asked", known.address, ending);
            known.isAsked = false;
        }
    }

    private static @Nullable MemberFigures read(Known known, byte[] json) {
        try {
            return Json.readKnownFields(json, MemberFigures.class);
        } catch (IOException e) {
            log.warn("the figures of {} can't be read", known.address, e);
            return null;
        }
    }

    private synchronized void answered(Known known, @Nullable MemberFigures figures) {
        known.isAsked = false;
        if (figures != null) {
            known.samples.add(figures.samples());
            known.figures = figures.with(List.of());
            known.answeredNanos = nanoTime.getAsLong();
        }
        notifyAll();
    }

    /** Waits for those that were asked, but not for the silent. */
    synchronized void awaitAnswers() throws InterruptedException {
        while (true) {
            long now = nanoTime.getAsLong();
            long nanos = members.values().stream()
                    .filter(known -> known.isAsked && !known.isGone)
                    .mapToLong(known -> known.askedNanos + PATIENCE.toNanos() - now)
                    .max()
                    .orElse(0);
            if (nanos <= 0) {
                return;
            }
            wait(nanos / 1_000_000 + 1);
        }
    }

    synchronized List<Answer> answers(long since) {
        List<Answer> answers = new ArrayList<>();
        members.values().forEach(known -> answers.add(known.answer(since)));
        return answers;
    }
}
