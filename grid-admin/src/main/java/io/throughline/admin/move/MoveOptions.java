package io.throughline.admin.move;

import java.time.Duration;

/**
 * How a mover works.
 *
 * @param bytesPerSecond limits the copy, or is 0 for no limit. Rows that change meanwhile are copied without a limit.
 * @param takeOver whether to replace another mover even if it has shown a sign of life in the last minute
 * @param patience how long to wait for a primary, a lock or a member
 */
public record MoveOptions(long bytesPerSecond, boolean takeOver, Duration patience, MoveListener listener) {

    public static final MoveOptions DEFAULT = new MoveOptions(0, false, Duration.ofMinutes(3), new MoveListener() {});

    public MoveOptions withBytesPerSecond(long limit) {
        return new MoveOptions(limit, takeOver, patience, listener);
    }

    public MoveOptions withTakeOver(boolean wanted) {
        return new MoveOptions(bytesPerSecond, wanted, patience, listener);
    }

    public MoveOptions withPatience(Duration other) {
        return new MoveOptions(bytesPerSecond, takeOver, other, listener);
    }

    public MoveOptions withListener(MoveListener other) {
        return new MoveOptions(bytesPerSecond, takeOver, patience, other);
    }
}
