package io.throughline.localmembers;

import java.util.OptionalInt;

/** A member's process ended, or wasn't ready in time. The message says why, as far as the member told. */
public final class MemberNotReadyException extends RuntimeException {

    private final OptionalInt exitStatus;

    MemberNotReadyException(String message, OptionalInt exitStatus) {
        super(message);
        this.exitStatus = exitStatus;
    }

    /** Returns the exit code of the member's process, or nothing if it is still running. */
    public OptionalInt exitStatus() {
        return exitStatus;
    }
}
