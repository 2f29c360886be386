package io.throughline.torture.nemesis;

import io.throughline.cli.local.LocalGrid;
import io.throughline.localmembers.MemberNetwork;
import io.throughline.localmembers.MemberProcess;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Freezes a member until the others have excused it as their backup, and then kills one of them. The frozen member resumes, and is promoted
 * while its copies have not expired yet.
 *
 * <p>The frozen member would find all that it has missed in its socket, because the torture's backups are few and small. Under a heavy load
 * they would wait in the owner's queue, and die with it. So the network drops what the owner sends to the frozen member.
 */
final class PromoteStalled implements FaultInjector {

    private final LocalGrid grid;
    private final MemberNetwork network;
    private @Nullable Struck struck;

    private record Struck(MemberProcess backup, MemberProcess owner) {}

    PromoteStalled(LocalGrid grid, MemberNetwork network) {
        this.grid = grid;
        this.network = network;
    }

    @Override
    public String begin(int target) {
        List<MemberProcess> members = grid.members();
        int count = members.size();
        MemberProcess backup = members.get(target % count);
        MemberProcess owner = members.get((target + 1 + target / count % (count - 1)) % count);
        if (!backup.isAlive() || !owner.isAlive()) {
            throw new IllegalStateException(backup + " or " + owner + " is not running");
        }
        struck = new Struck(backup, owner);
        backup.pause();
        network.drop(members.indexOf(owner) + 1, members.indexOf(backup) + 1);
        return backup + ", then " + owner;
    }

    @Override
    public void heal() {
        Struck both = struck;
        if (both != null) {
            struck = null;
            try {
                both.owner().kill();
            } finally {
                both.backup().resume();
            }
        }
    }
}
