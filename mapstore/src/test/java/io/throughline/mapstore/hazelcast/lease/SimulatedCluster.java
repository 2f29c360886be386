package io.throughline.mapstore.hazelcast.lease;

import io.throughline.mapstore.hazelcast.lease.Ledger.Listed;
import io.throughline.mapstore.hazelcast.lease.Ledger.Orders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;

/**
 * Runs real {@link Ledger}s on simulated clocks and links. It fails as soon as an expelled member holds the lease, or an expulsion leaves
 * less than a majority. Members are numbered in the order of their joining, and times are milliseconds.
 *
 * <p>As in Hazelcast, only the oldest member that remains can remove another. A new member list travels with the beats, so pauses and cuts
 * delay it. A removed member keeps running with its last list. Hazelcast's own timeout is left out.
 */
final class SimulatedCluster {

    static final int TICK = 100;
    static final int TICKS_WITHOUT_LEASE = 110;

    private record Message(Beat beat, long arrival, int listVersion) {}

    private final class Member {
        final Listed listed;
        final Ledger ledger;
        final double rate = 0.95 + 0.05 * random.nextInt(3);
        final long origin = 1L + random.nextInt(1_000_000);
        final List<Message> inbox = new ArrayList<>();
        final Map<UUID, Long> cutUntil = new HashMap<>();
        long sendsMuchUntil;
        long nextTick = now + random.nextInt(TICK);
        int listVersion;
        long heldUntil;

        Member(Listed listed) {
            this.listed = listed;
            this.ledger = new Ledger(listed.id(), majority, listed.patience() * 9L * TICK / 10, TICKS_WITHOUT_LEASE);
        }

        long clock() {
            return origin + (long) (now * rate);
        }
    }

    private final long seed;
    private final Random random;
    private final int majority;
    private final List<Member> members = new ArrayList<>();
    private final List<List<Listed>> lists = new ArrayList<>(List.of(List.of()));
    private final List<Integer> expelled = new ArrayList<>();
    private long now;

    SimulatedCluster(long seed, int majority) {
        this.seed = seed;
        this.random = new Random(seed);
        this.majority = majority;
    }

    int join(boolean votes, int patience) {
        Member member = new Member(new Listed(new UUID(0, members.size()), votes, patience));
        members.add(member);
        List<Listed> list = new ArrayList<>(list());
        list.add(member.listed);
        publish(list);
        member.listVersion = lists.size() - 1;
        return members.size() - 1;
    }

    void kill(int member) {
        members.get(member).nextTick = Long.MAX_VALUE;
        remove(member);
    }

    void remove(int member) {
        publish(list().stream().filter(listed -> number(listed.id()) != member).toList());
    }

    private void publish(List<Listed> list) {
        lists.add(list);
        list.stream()
                .filter(Listed::beats)
                .limit(1)
                .forEach(oldest -> members.get(number(oldest.id())).listVersion = lists.size() - 1);
    }

    void pause(int member, int millis) {
        members.get(member).nextTick = Math.max(members.get(member).nextTick, now + millis);
    }

    /** Most beats in this direction are lost, and the rest arrive when the cut ends. */
    void cut(int from, int to, int millis) {
        members.get(from).cutUntil.put(members.get(to).listed.id(), now + millis);
    }

    /** The member's beats wait behind a large message, whose bytes keep arriving. */
    void sendMuch(int member, int millis) {
        members.get(member).sendsMuchUntil = now + millis;
    }

    void announce(int member, Standing standing) {
        members.get(member).ledger.announce(standing);
    }

    boolean isNeeded(int member) {
        return members.get(member).ledger.isNeededForMajority(lists.get(members.get(member).listVersion));
    }

    List<Integer> listed() {
        return list().stream().map(listed -> number(listed.id())).toList();
    }

    List<Integer> expelled() {
        return expelled;
    }

    List<Integer> listedWithoutLease() {
        return listed().stream()
                .filter(member -> members.get(member).listed.beats() && !holdsLease(member))
                .toList();
    }

    long voters() {
        return list().stream().filter(Listed::votes).count();
    }

    /** Returns how long a member would wait if it were promoted now in another's place. */
    int waitOf(int successor, int removed) {
        Member member = members.get(successor);
        return TICK * member.ledger.ticksOfLease(member.clock(), id -> number(id) == removed);
    }

    boolean holdsLease(int member) {
        return members.get(member).clock() < members.get(member).heldUntil;
    }

    void run(int millis) {
        long end = now + millis;
        while (now < end) {
            long next = end;
            for (Member member : members) {
                if (member.listed.beats()) {
                    if (member.nextTick <= now) {
                        tick(member);
                    }
                    next = Math.min(next, member.nextTick);
                }
            }
            now = next;
        }
    }

    private void tick(Member member) {
        member.nextTick = now + (long) Math.ceil(TICK / member.rate);
        for (Message message : member.inbox) {
            if (message.arrival() <= now) {
                member.ledger.receive(message.beat());
                member.listVersion = Math.max(member.listVersion, message.listVersion());
            }
        }
        member.inbox.removeIf(message -> message.arrival() <= now);
        renew(member);
        members.stream()
                .filter(sender -> sender.sendsMuchUntil > now)
                .forEach(sender -> member.ledger.receiveBytes(sender.listed.id()));
        Orders orders = member.ledger.tick(member.clock(), lists.get(member.listVersion));
        for (Beat beat : orders.beats()) {
            long open = Math.max(now, member.cutUntil.getOrDefault(beat.to(), 0L));
            if (open == now || random.nextInt(10) == 0) {
                members.get(number(beat.to()))
                        .inbox
                        .add(new Message(
                                beat, Math.max(open, member.sendsMuchUntil) + random.nextInt(20), member.listVersion));
            }
        }
        if (!orders.expel().isEmpty() && isOldestWithout(member, orders.expel())) {
            orders.expel().stream()
                    .map(SimulatedCluster::number)
                    .filter(listed()::contains)
                    .forEach(this::expel);
        }
        renew(member);
    }

    /** A member that takes over as the oldest first fetches the latest list. */
    private boolean isOldestWithout(Member member, List<UUID> suspects) {
        return member.listVersion == lists.size() - 1
                && list().stream()
                        .filter(listed -> !suspects.contains(listed.id()))
                        .limit(1)
                        .anyMatch(member.listed::equals);
    }

    private void expel(int member) {
        remove(member);
        expelled.add(member);
        if (voters() < majority) {
            throw new AssertionError("With the seed " + seed + ", only " + listed() + " remain at " + now + " ms.");
        }
    }

    private void renew(Member member) {
        member.heldUntil = member.ledger.heldUntil();
        for (int gone : expelled) {
            if (holdsLease(gone)) {
                throw new AssertionError("With the seed " + seed + ", the expelled member " + gone
                        + " holds the lease at " + now + " ms.");
            }
        }
    }

    private List<Listed> list() {
        return lists.get(lists.size() - 1);
    }

    private static int number(UUID id) {
        return (int) id.getLeastSignificantBits();
    }
}
