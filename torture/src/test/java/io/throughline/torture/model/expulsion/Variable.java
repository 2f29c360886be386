package io.throughline.torture.model.expulsion;

/** The parts of a {@link State}. One step of time is as long as a lease, so a stamp is young until the next step. */
enum Variable {
    /** The judge is in A's list. */
    LISTED,
    /** The judge has been removed from A's list, but is still in X's. */
    DEPARTED,
    /** The judge has heard the oldest member. */
    INTRODUCED,
    /** The judge has a young stamp of X. */
    STAMP,
    /** X has a young echo from the judge. */
    ECHO,
    CONDEMNED,
    /** The judge has sent a release that A would count. */
    RELEASED,
    /** The {@link #PHASE} of the last beat that the judge has accepted. */
    HEARD_PHASE,
    /** X knows that the judge has heard of the current phase. */
    PHASE_ECHOED,
    /** Counts the changes of X's list. It is odd while a member without the lease is there. This and the rest belong to no judge. */
    PHASE,
    /** A has counted enough releases. */
    DECIDED,
    /** A's list was no more than a majority when it decided. */
    TOO_FEW,
    EXPELLED
}
