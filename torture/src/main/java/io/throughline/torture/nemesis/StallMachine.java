package io.throughline.torture.nemesis;

import io.throughline.cli.local.LocalGrid;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localmembers.ProcessIdentity;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Freezes a member together with its child processes, as a machine that stops would. Its watchdog then cannot end it, so its connections
 * stay open, and it resumes even after it has been expelled.
 */
final class StallMachine implements FaultInjector {

    private final LocalGrid grid;

    /** They could not be found again if another fault killed the member meanwhile. */
    private final List<ProcessIdentity> children = new ArrayList<>();

    private @Nullable MemberProcess struck;

    StallMachine(LocalGrid grid) {
        this.grid = grid;
    }

    @Override
    public String begin(int target) {
        MemberProcess member = grid.members().get(target % grid.members().size());
        if (!member.isAlive()) {
            throw new IllegalStateException(member + " is not running");
        }
        freeze(member);
        return member.toString();
    }

    /** Does nothing to a member that has ended. */
    void freeze(MemberProcess member) {
        struck = member;
        member.pause();
        ProcessHandle.of(member.pid()).filter(process -> member.isAlive()).stream()
                .flatMap(ProcessHandle::descendants)
                .forEach(child -> child.info()
                        .startInstant()
                        .ifPresent(started -> children.add(new ProcessIdentity(child.pid(), started))));
        children.forEach(ProcessIdentity::pause);
    }

    /** The member resumes before its watchdog, so that it has the chance to do harm. */
    @Override
    public void heal() {
        MemberProcess member = struck;
        if (member != null) {
            struck = null;
            try {
                member.resume();
            } finally {
                children.forEach(ProcessIdentity::resume);
                children.clear();
            }
        }
    }
}
