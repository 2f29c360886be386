package io.throughline.admin.move;

/** A change of the routes was refused or is unfinished. No row is lost, and the message names the way out. */
public final class MoveException extends RuntimeException {

    /** Why the mover has ended. */
    public enum Reason {
        /** Something must be corrected first. */
        REFUSED,
        /** Another mover runs, or has replaced this one. */
        OTHER_MOVER,
        /** A shard, a lock or a member did not come in time. */
        UNAVAILABLE,
        /** The mover's thread was interrupted. */
        INTERRUPTED
    }

    private final Reason reason;

    MoveException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    MoveException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    static MoveException refused(String message) {
        return new MoveException(Reason.REFUSED, message);
    }

    public Reason reason() {
        return reason;
    }
}
