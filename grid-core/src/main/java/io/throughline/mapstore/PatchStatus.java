package io.throughline.mapstore;

/**
 * Whether a member has one of the changes that Throughline makes to Hazelcast. docs/reference/patches.md lists them all.
 *
 * @param name such as {@code early-loads}
 * @param reason why the patch is not active; empty if it is
 * @param withoutIt what happens on a member that lacks the patch, and what helps there
 */
public record PatchStatus(String name, Kind kind, State state, String reason, String purpose, String withoutIt) {

    /** What a patch is for. */
    public enum Kind {
        /** It corrects a fault of Hazelcast. A promise depends on it. */
        CORRECTION,
        /** It only makes the member faster, and throughline.yaml can switch it off. */
        SPEED_UP,
        /** It adds something that Hazelcast does not have. */
        FEATURE
    }

    /** What became of a patch on one member. */
    public enum State {
        ACTIVE,
        /** The member's settings avoid the fault that the patch corrects. */
        NOT_NEEDED,
        /** A setting has switched this speed-up off. */
        SWITCHED_OFF,
        /** It could not be installed, or only in part. */
        MISSING
    }

    /** Whether a correction is missing. A member that has started serves all the same. */
    public boolean breaksPromise() {
        return kind == Kind.CORRECTION && state == State.MISSING;
    }
}
