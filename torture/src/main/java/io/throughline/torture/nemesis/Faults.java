package io.throughline.torture.nemesis;

import io.throughline.cli.local.LocalGrid;
import io.throughline.localmembers.MemberNetwork;
import io.throughline.torture.format.KeyTable;
import io.throughline.torture.grid.TortureGrid;
import io.throughline.torture.workload.Stage;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** The faults of one grid. */
public final class Faults {

    private Faults() {}

    /**
     * @param map whose keys clients use
     * @param clock ns since the run began
     * @throws IllegalArgumentException if the grid isn't made for one of them
     */
    public static Map<FaultName, FaultInjector> of(
            TortureGrid torture, List<FaultName> names, String map, KeyTable keys, Stage stage, LongSupplier clock) {
        Map<FaultName, FaultInjector> faults = new EnumMap<>(FaultName.class);
        names.forEach(name -> faults.put(name, fault(torture, name, map, keys, stage, clock)));
        return faults;
    }

    private static FaultInjector fault(
            TortureGrid torture, FaultName name, String map, KeyTable keys, Stage stage, LongSupplier clock) {
        LocalGrid grid = torture.local();
        return switch (name) {
            case KILL_MEMBER -> MemberFault.kill(grid);
            case STALL_MEMBER, STALL_BRIEFLY -> MemberFault.stall(grid);
            case STALL_MACHINE -> new StallMachine(grid);
            case KILL_PRIMARY -> NodeFault.killPrimary(grid.shards());
            case STALL_PRIMARY -> NodeFault.stallPrimary(grid.shards());
            case SILENCE_PRIMARY -> new SilencePrimary(torture);
            case KILL_STANDBY -> NodeFault.killStandby(grid.shards());
            case PAUSE_REPLAY -> new PauseReplay(grid.shards());
            case KILL_AHEAD -> new KillAhead(grid.shards());
            case REPLACE_WRITER -> new ReplaceWriter(grid);
            case PROMOTE_STALLED -> new PromoteStalled(grid, network(torture));
            case LOCK_KEYS -> new LockKeys(torture, map, keys, clock);
            case KILL_LOCKED -> new KillLocked(grid, stage);
            case HOLD_BYTES -> new HoldBytes(torture.clientLinks().links(), stage);
            case LATE_CONNECTION -> new LateConnection(grid, stage);
            case LOSE_ANSWER -> new LoseAnswer(grid, stage);
            case REVIVE_PRIMARY -> new RevivePrimary(torture, stage);
            case CUT_NETWORK -> new CutNetwork(network(torture), TortureGrid.MEMBERS + 1, TortureGrid.MEMBERS);
            case CUT_LINK -> new CutLink(network(torture), TortureGrid.MEMBERS + 1, TortureGrid.MEMBERS);
            case CUT_FEED -> new CutFeed(torture);
            case DISABLE_TRIGGERS -> TriggerFault.disable(torture::shards, torture.owner());
            case DROP_TRIGGERS -> TriggerFault.drop(torture::shards, torture.owner());
            case RESTORE_SHARD -> new RestoreShard(torture);
            case BLOCK_LOG -> new BlockLog(torture);
            case SLOW_LINK -> new SlowLink(torture, network(torture));
            case PAUSE_HANDOVER -> new PauseHandover(grid);
            case RESTART_ALL -> new RestartAll(grid);
            case FILL_DISK ->
                torture.disks()
                        .<FaultInjector>map(disks -> new FillDisk(grid.shards(), disks))
                        .orElseThrow(() -> new IllegalArgumentException("the grid has no small disks"));
            case CLOCK ->
                torture.clocks()
                        .<FaultInjector>map(clocks -> new ClockJump(clocks, grid))
                        .orElseThrow(() -> new IllegalArgumentException("the grid has no clocks that can be set"));
        };
    }

    private static MemberNetwork network(TortureGrid torture) {
        return torture.network()
                .orElseThrow(() -> new IllegalArgumentException("the grid has no network that can be cut"));
    }
}
