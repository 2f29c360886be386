package io.throughline.mapstore.hazelcast.view;

/**
 * Decides for one client's connection whether a member sends its view, and when it passes the client on to another member. Times are
 * milliseconds on one monotonic clock. Thread-safe.
 *
 * <p>A member cannot see whom a client asks next. A client takes the members in turn, but its other calls take turns too, and it asks the
 * same member again while it is still starting. So members pass it on for a whole <i>round</i>, at growing intervals. A round begins
 * when the client connects and when the member list changes. All members see both at about the same time, so they need not talk about it.
 *
 * <p>A member without its lease may be on the smaller side of a split, and a client believes any partition table that comes over another
 * connection than the last one. So such a member is silent, unless the client seems to have no other member.
 */
final class Subscription {

    static final long ROUND_MILLIS = 15_000;

    /**
     * A client forgets its member list's version whenever it asks, so all members should have the new list by then. A client also takes
     * this long to connect to a new member.
     */
    static final long SETTLE_MILLIS = 1_000;

    /** A request stays open for the round's age divided by this. That gives a round 10 to 20 requests, in a grid of any size. */
    private static final int SLOWDOWN = 3;

    private final long connectedAt;
    private long askedAt;
    private boolean open;
    private boolean passedOnWithoutLease;
    private boolean lastResort;
    private boolean missedView;

    Subscription(long connectedAt) {
        this.connectedAt = connectedAt;
    }

    /** @param leasedAt when the member was last seen with its lease */
    synchronized void asked(long now, long leasedAt) {
        askedAt = now;
        open = true;
        // A Python client does not start without a member list, and a grid without a majority must still be open to
        // inspection.
        lastResort = passedOnWithoutLease || connectedAt >= leasedAt;
    }

    /** Tells whether a view may be sent now. If not, the client is owed one. */
    synchronized boolean admitsView(boolean leased) {
        boolean admitted = leased || lastResort;
        missedView |= !admitted;
        return admitted;
    }

    /** Notes that the member has its lease, and tells whether the client is owed a view. */
    synchronized boolean catchUp() {
        boolean owed = missedView;
        missedView = false;
        passedOnWithoutLease = false;
        lastResort = false;
        return owed;
    }

    /**
     * Tells whether to fail the open request now. It says so at most once for each request.
     *
     * @param changedAt when the member list last changed or, if that is later, since when the member lacks its lease
     */
    synchronized boolean passOn(long now, long changedAt, boolean leased) {
        if (!open || now - changedAt < SETTLE_MILLIS) {
            return false;
        }
        long age = askedAt - Math.max(connectedAt, changedAt);
        boolean turnIsOver = age < ROUND_MILLIS && now - askedAt >= age / SLOWDOWN;
        boolean silent = !leased && !lastResort;
        if (!turnIsOver && !silent) {
            return false;
        }
        open = false;
        lastResort = false;
        passedOnWithoutLease = !leased;
        return true;
    }
}
