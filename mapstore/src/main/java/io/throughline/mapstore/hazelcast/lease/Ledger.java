package io.throughline.mapstore.hazelcast.lease;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One member's part in the lease, without threads, clocks or sockets (docs/internals/write-path.md).
 *
 * <p>A member <i>holds the lease</i> while a majority, itself included, has echoed a stamp that is younger than the lease's length. It
 * <i>suspects</i> another after a number of its own ticks without a {@link Beat}, so its own pauses do not count. It <i>condemns</i> a member
 * that enough others suspect too, or that another has released, and then stops echoing that member. When its last echo has run out, it
 * has <i>released</i> that member.
 *
 * <p>A beat can wait behind a large message, so {@linkplain #receiveBytes the bytes of one} put a suspicion off too. A member that says
 * that it is {@linkplain Standing#HUNG hung} is a suspect at once. A leaving member does not count towards the majority that must remain.
 *
 * <p><b>Invariant.</b> A member is expelled only if so many have released it that the rest cannot give it the lease. So every call that it
 * accepts has arrived before its successors' first write. A member never condemns so many that its list would lose the majority.
 *
 * <p>An expulsion can get stuck, for example when one of its judges dies. The rest may then need each other's echoes, so a released member
 * that stays in the list is <i>pardoned</i>. If it has been expelled unnoticed, it is fenced by then, as after Hazelcast's own timeout.
 *
 * <p>Hazelcast also removes members that nobody has released. The ledger then counts down the time for which such a member
 * {@linkplain #ticksOfLease may still serve}, and its successors wait for that.
 *
 * <p>Not thread-safe.
 */
final class Ledger {

    /** For so many ticks, a beat shows what its sender thinks now. */
    static final int FRESH_TICKS = 10;

    /** A release is announced for so many ticks. If it lasted until the pardon, members would go on condemning at each other's word. */
    private static final int RELEASE_TICKS = 100;

    /** A release counts only in a beat whose echo is so young, which proves that its sender is far from the pardon. */
    private static final long RELEASE_ECHO_MILLIS = 5_000;

    private static final int PARDON_TICKS = 300;

    /**
     * An entry of Hazelcast's member list.
     *
     * @param votes is false for a lite member, which Hazelcast's split-brain protection does not count either
     * @param patience the ticks for which the member may be silent, or zero if it takes no part in the lease
     */
    record Listed(UUID id, boolean votes, int patience) {

        boolean beats() {
            return patience > 0;
        }
    }

    /** What a tick asks for. The beats must be sent first, so that each member has heard of an expulsion before it is promoted. */
    record Orders(List<Beat> beats, List<UUID> expel) {}

    private static final class Peer {
        Listed listed;
        Beat last;
        long silentTicks;
        /** The ticks without a beat, and without the bytes of a large message. */
        long unheardTicks;
        /** The silent ticks during which this member has heard a majority. At the others, its own network was probably at fault. */
        long missedTicks;
        /** The stamp of the last beat that told the peer that this member is expellable. */
        long toldExpellable;

        /** The voters that have left this member's list, but may still be in the peer's and echo it. */
        int departedVoters;

        boolean condemned;
        int releasedTicks;

        /** Until when each member's release of the peer counts. A beat no longer shows it once its sender has removed the peer. */
        final Map<UUID, Long> releasedBy = new HashMap<>();

        Peer(Listed listed, UUID self) {
            this.listed = listed;
            this.last = new Beat(listed.id(), self, 0, 0, false, Set.of(), Set.of(), Standing.SERVING);
        }

        boolean isFresh() {
            return silentTicks <= FRESH_TICKS;
        }

        boolean is(Standing standing) {
            return last.standing() == standing;
        }

        /** It says nothing of itself if it takes no part in the lease. */
        boolean isHeard() {
            return !listed.beats() || (!condemned && unheardTicks <= FRESH_TICKS);
        }

        void heard() {
            unheardTicks = 0;
            missedTicks = 0;
        }

        boolean releases(UUID member, long now) {
            return !condemned && last.released().contains(member) && now < last.echo() + RELEASE_ECHO_MILLIS;
        }

        void pardon() {
            condemned = false;
            releasedTicks = 0;
            missedTicks = 0;
        }

        boolean knowsOfExemption() {
            return toldExpellable == 0 || last.echo() > toldExpellable;
        }
    }

    private final UUID self;
    private final int majority;
    private final long length;
    private final int ticksWithoutLease;
    private Map<UUID, Peer> peers = new LinkedHashMap<>();
    private int ownVote;
    private boolean allBeat = true;
    private boolean echoes;
    private long lastDeparture;
    private Standing standing = Standing.SERVING;

    /** The voters that have gone without saying so, less those that have joined since. */
    private int lostVoters;

    private long ticksSinceRelease = Integer.MAX_VALUE;

    /** The ticks for which a member that has left the list may still serve. */
    private int ticksOfDeparted;

    /**
     * @param majority at least two
     * @param length of this member's lease, in milliseconds, like its stamps. It must be shorter than the ticks of its patience.
     * @param ticksWithoutLease for how long a removed member can go on serving if no lease binds it
     */
    Ledger(UUID self, int majority, long length, int ticksWithoutLease) {
        this.self = self;
        this.majority = majority;
        this.length = length;
        this.ticksWithoutLease = ticksWithoutLease;
    }

    UUID self() {
        return self;
    }

    void receive(Beat beat) {
        Peer peer = peers.get(beat.from());
        // Two members can have two connections for a moment, so a beat can overtake another.
        if (peer != null && !peer.condemned && beat.to().equals(self) && beat.stamp() > peer.last.stamp()) {
            peer.last = beat;
            peer.silentTicks = 0;
            peer.heard();
            if (!beat.released().isEmpty()) {
                ticksSinceRelease = 0;
            }
            for (UUID member : beat.released()) {
                Peer released = peers.get(member);
                if (released != null && peer.listed.votes()) {
                    released.releasedBy.put(beat.from(), beat.echo() + RELEASE_ECHO_MILLIS);
                }
            }
        }
    }

    /** Notes that a member is sending much, so that its beats may be waiting behind that. */
    void receiveBytes(UUID member) {
        Peer peer = peers.get(member);
        if (peer != null && !peer.condemned) {
            peer.heard();
        }
    }

    /** Sets what this member's next beats say. */
    void announce(Standing own) {
        standing = own;
    }

    /**
     * Tells whether the others lack a majority without this member only because some are silent, hung or lost. If they have left on
     * purpose, the whole grid is being stopped, and nobody needs this member. Nor does a side that has no majority even with it.
     *
     * @param members is the present list, which may have lost a member since the last tick
     */
    boolean isNeededForMajority(List<Listed> members) {
        Set<UUID> listed = members.stream().map(Listed::id).collect(Collectors.toSet());
        Predicate<Peer> isThere = peer -> peer.isHeard() && listed.contains(peer.listed.id());
        int heard = votes(isThere) - ownVote;
        int serving = votes(isThere.and(peer -> peer.is(Standing.SERVING))) - ownVote;
        int staying = votes(peer -> !peer.is(Standing.LEAVING)) - ownVote;
        return heard + 1 >= majority && serving < majority && staying + lostVoters >= majority;
    }

    boolean isHung(UUID member) {
        Peer peer = peers.get(member);
        return peer != null && peer.is(Standing.HUNG);
    }

    /**
     * Returns the time at which the lease ends. Beside members that do not beat, a majority of echoes may be out of reach. This member is
     * then exempt, but only once the others know that they must not expel it.
     */
    long heldUntil() {
        if (!allBeat && peers.values().stream().allMatch(Peer::knowsOfExemption)) {
            return Long.MAX_VALUE;
        }
        long[] stamps = new long[peers.size()];
        int count = 0;
        for (Peer peer : peers.values()) {
            if (peer.listed.votes() && peer.last.echo() > 0) {
                stamps[count++] = peer.last.echo();
            }
        }
        Arrays.sort(stamps, 0, count);
        int spare = ownVote + count - majority;
        return spare < 0 ? 0 : stamps[spare] + length;
    }

    /** Returns zero for this member itself, and for one that has only just joined. */
    long silentTicks(UUID member) {
        Peer peer = peers.get(member);
        return peer == null ? 0 : peer.silentTicks;
    }

    /** As {@link #silentTicks}, but the bytes of a large message count too. */
    long unheardTicks(UUID member) {
        Peer peer = peers.get(member);
        return peer == null ? 0 : peer.unheardTicks;
    }

    /** Tells how long ago this member has last released another, or has heard of a release. */
    long ticksSinceRelease() {
        return ticksSinceRelease;
    }

    /**
     * Returns the ticks for which a removed member may still serve. That is zero after an expulsion.
     *
     * @param removed tells who has been removed since the last tick
     */
    int ticksOfLease(long now, Predicate<UUID> removed) {
        int ticks = ticksOfDeparted;
        for (Peer peer : peers.values()) {
            if (peer.listed.votes() && removed.test(peer.listed.id()) && !isReleased(peer, now)) {
                // The patience is a tenth longer than the lease, which leaves the new list time to reach all that echo.
                ticks = Math.max(ticks, allBeat && peer.last.expellable() ? peer.listed.patience() : ticksWithoutLease);
            }
        }
        return ticks;
    }

    private boolean isReleased(Peer peer, long now) {
        long others =
                peer.releasedBy.values().stream().filter(until -> now < until).count();
        return peer.last.expellable() && others + (peer.releasedTicks > 0 ? ownVote : 0) >= enoughToExpel(peer);
    }

    /** A cluster can be larger than the configured size, of which the majority is taken. */
    private int enoughToExpel(Peer peer) {
        return Math.max(majority, votes(any -> true) + peer.departedVoters - majority + 1);
    }

    /**
     * @param now is above zero, and later than at the previous tick
     * @param members includes this member, and begins with the oldest
     */
    Orders tick(long now, List<Listed> members) {
        ticksOfDeparted = Math.max(0, ticksOfDeparted - 1);
        ticksOfDeparted = ticksOfLease(
                now, id -> members.stream().noneMatch(member -> member.id().equals(id)));
        follow(now, members);
        boolean hearsMajority = votes(Peer::isFresh) >= majority;
        for (Peer peer : peers.values()) {
            peer.silentTicks++;
            peer.unheardTicks++;
            peer.missedTicks += hearsMajority ? 1 : 0;
        }
        Set<UUID> suspects = new HashSet<>();
        Set<UUID> released = new HashSet<>();
        List<UUID> expel = judge(now, suspects, released);
        ticksSinceRelease = released.isEmpty() ? ticksSinceRelease + 1 : 0;

        List<Beat> beats = new ArrayList<>();
        peers.forEach((id, peer) -> {
            if (peer.listed.beats() && !peer.condemned) {
                beats.add(
                        new Beat(self, id, now, echoes ? peer.last.stamp() : 0, allBeat, suspects, released, standing));
                peer.toldExpellable = allBeat ? now : peer.toldExpellable;
            }
        });
        return new Orders(beats, expel);
    }

    private void follow(long now, List<Listed> members) {
        Map<UUID, Peer> listed = new LinkedHashMap<>();
        allBeat = true;
        int joined = 0;
        for (Listed member : members) {
            allBeat &= member.beats();
            if (member.id().equals(self)) {
                ownVote = member.votes() ? 1 : 0;
            } else {
                joined += member.votes() && !peers.containsKey(member.id()) ? 1 : 0;
                Peer peer = peers.computeIfAbsent(member.id(), id -> new Peer(member, self));
                peer.listed = member;
                listed.put(member.id(), peer);
            }
        }
        int departed = votes(peer -> !listed.containsKey(peer.listed.id())) - ownVote;
        lastDeparture = departed > 0 ? now : lastDeparture;
        int lost = votes(peer -> !listed.containsKey(peer.listed.id()) && !peer.is(Standing.LEAVING)) - ownVote;
        peers = listed;
        // A member beyond the configured size need not come back.
        int vacant = 2 * majority - 1 - votes(any -> true);
        lostVoters = Math.max(0, Math.min(vacant, lostVoters + lost - joined));
        for (Peer peer : peers.values()) {
            // A peer that is still in touch a whole lease later is taken to have the new list.
            peer.departedVoters = peer.last.echo() > lastDeparture + length ? 0 : peer.departedVoters + departed;
        }
        // The oldest member may have counted the releases just before it let this one in. Its first beat tells of them.
        Peer oldest = peers.get(members.get(0).id());
        echoes |= oldest == null || !oldest.listed.beats() || oldest.last.stamp() > 0;
    }

    /** Fills the two sets, and returns the members to expel. */
    private List<UUID> judge(long now, Set<UUID> suspects, Set<UUID> released) {
        Set<UUID> releasedByOthers = new HashSet<>();
        for (Peer peer : peers.values()) {
            if (!peer.condemned && peer.isFresh()) {
                releasedByOthers.addAll(peer.last.released());
            }
        }
        List<UUID> expel = new ArrayList<>();
        peers.forEach((id, peer) -> {
            int enough = enoughToExpel(peer);
            boolean guilty = releasedByOthers.contains(id);
            if (allBeat
                    && peer.last.expellable()
                    && (peer.missedTicks > peer.listed.patience() || peer.is(Standing.HUNG))) {
                suspects.add(id);
                guilty |=
                        votes(other -> other.isFresh() && other.last.suspects().contains(id)) >= enough;
            }
            peer.condemned |= guilty && remainingWithout(peer, releasedByOthers.contains(id)) >= majority;
            if (peer.condemned && peer.silentTicks > peer.listed.patience()) {
                peer.releasedTicks++;
                if (peer.releasedTicks <= RELEASE_TICKS) {
                    released.add(id);
                    if (peer.last.expellable() && votes(other -> other.releases(id, now)) >= enough) {
                        expel.add(id);
                    }
                } else if (peer.releasedTicks > PARDON_TICKS) {
                    peer.pardon();
                }
            }
        });
        return expel;
    }

    /**
     * Leaving members count only if the expulsion cannot wait, and they then wait themselves. That holds for a hung peer, which Hazelcast
     * would never remove, and for one that another member has released and so no longer echoes.
     */
    private int remainingWithout(Peer peer, boolean released) {
        boolean urgent = released || peer.is(Standing.HUNG);
        int remaining = votes(other -> other != peer && !other.condemned && (urgent || !other.is(Standing.LEAVING)));
        return standing == Standing.LEAVING && !urgent ? remaining - ownVote : remaining;
    }

    /** Counts this member too. */
    private int votes(Predicate<Peer> agrees) {
        int votes = ownVote;
        for (Peer peer : peers.values()) {
            votes += peer.listed.votes() && agrees.test(peer) ? 1 : 0;
        }
        return votes;
    }
}
