package io.throughline.torture;

import io.throughline.torture.grid.FakeClocks;
import io.throughline.torture.grid.SmallDisk;
import io.throughline.torture.nemesis.FaultName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What stands in a fault's way on this machine. */
final class Obstacles {

    private Obstacles() {}

    /** Empty where it can be had. */
    static Optional<String> to(FaultName fault) {
        return switch (fault) {
            case KILL_MEMBER,
                    STALL_MEMBER,
                    STALL_BRIEFLY,
                    STALL_MACHINE,
                    KILL_PRIMARY,
                    STALL_PRIMARY,
                    SILENCE_PRIMARY,
                    KILL_STANDBY,
                    CUT_NETWORK,
                    CUT_LINK,
                    RESTART_ALL,
                    KILL_AHEAD,
                    REPLACE_WRITER,
                    PROMOTE_STALLED,
                    LOCK_KEYS,
                    CUT_FEED,
                    DISABLE_TRIGGERS,
                    DROP_TRIGGERS,
                    RESTORE_SHARD,
                    HOLD_BYTES,
                    KILL_LOCKED,
                    LATE_CONNECTION,
                    LOSE_ANSWER,
                    REVIVE_PRIMARY,
                    SLOW_LINK,
                    PAUSE_HANDOVER,
                    PAUSE_REPLAY -> Optional.empty();
            case BLOCK_LOG ->
                Files.isDirectory(Path.of("/proc/self/fd")) ? Optional.empty() : Optional.of("it needs Linux's /proc");
            case FILL_DISK -> SmallDisk.obstacle();
            case CLOCK ->
                FakeClocks.installed().isPresent()
                        ? Optional.empty()
                        : Optional.of(
                                "libfaketimeMT.so.1 is not there; install Debian's libfaketime, or name the file in"
                                        + " LIBFAKETIME");
        };
    }
}
