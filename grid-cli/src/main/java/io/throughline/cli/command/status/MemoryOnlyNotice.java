package io.throughline.cli.command.status;

import io.throughline.cli.client.Caller;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.MemberProcesses;
import io.throughline.cli.source.GridSource;
import io.throughline.cli.source.Members;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Tells people which data no store has. Stateless. */
public final class MemoryOnlyNotice {

    private MemoryOnlyNotice() {}

    /** Names the data on standard error, where it disturbs no script. It never keeps a command from stopping the members. */
    public static void beforeStop(String heading, GridDirectory directory, Screen screen) {
        lines(heading, ask(directory)).forEach(screen::sayRaw);
    }

    private static Inventory ask(GridDirectory directory) {
        try {
            if (directory.state().isEmpty() || MemberProcesses.of(directory).isEmpty()) {
                return Inventory.of(List.of());
            }
            try (Members members = GridSource.in(directory.path(), Map.of())
                    .members(0, Caller.OWNER.access(directory.throughlineYaml()))) {
                List<Members.Member> running = members.now().stream()
                        .filter(member -> member.pid() > 0)
                        .toList();
                return running.isEmpty() ? Inventory.of(List.of()) : members.memoryOnly(running);
            }
        } catch (RuntimeException e) {
            return Inventory.unknown("the members cannot be found (" + e.getMessage() + ")");
        }
    }

    /** The lines hold users' names, so they must not be printed as markup. */
    static List<String> lines(String heading, Inventory memoryOnly) {
        List<String> lines = new ArrayList<>();
        if (!memoryOnly.structures().isEmpty()) {
            lines.add(heading + ": " + memoryOnly.summary());
        }
        memoryOnly.caveat().ifPresent(lines::add);
        return lines;
    }
}
