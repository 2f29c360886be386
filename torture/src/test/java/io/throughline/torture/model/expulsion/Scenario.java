package io.throughline.torture.model.expulsion;

/** What happens to the member list during one search. */
enum Scenario {
    /** J joins, and B is removed, in either order. */
    JOINER,
    /** A member without the lease comes, goes and comes again. */
    EARLIER_RELEASE
}
