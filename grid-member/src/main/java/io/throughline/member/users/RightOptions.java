package io.throughline.member.users;

import io.throughline.admin.users.UserRight;
import io.throughline.mapstore.config.Right;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The rights that a command gives or takes; a picocli mixin. */
final class RightOptions {

    @Option(
            names = "--read",
            paramLabel = "MAP",
            description =
                    "Get, query and listen to this map. Each option with a MAP can be repeated, and takes a name or a pattern of throughline.yaml.")
    private List<String> read = List.of();

    @Option(names = "--write", paramLabel = "MAP", description = "Read this map, and put and delete its keys.")
    private List<String> write = List.of();

    @Option(
            names = "--clear",
            paramLabel = "MAP",
            description =
                    "Read this map, and delete any or all of its keys. A resilient map's remove needs --write, except on your own table.")
    private List<String> clear = List.of();

    @Option(
            names = "--process",
            paramLabel = "MAP",
            description = "Write to this map, and run entry processors on all maps that the user may write to.")
    private List<String> process = List.of();

    @Option(names = "--monitor", description = "See the members' health, metrics and console.")
    private boolean monitor;

    @Option(names = "--admin", description = "Do everything, on all maps.")
    private boolean admin;

    List<UserRight> rights() {
        List<UserRight> rights = new ArrayList<>();
        read.forEach(map -> rights.add(UserRight.on(Right.READ, map)));
        write.forEach(map -> rights.add(UserRight.on(Right.WRITE, map)));
        clear.forEach(map -> rights.add(UserRight.on(Right.CLEAR, map)));
        process.forEach(map -> rights.add(UserRight.on(Right.PROCESS, map)));
        if (monitor) {
            rights.add(UserRight.of(Right.MONITOR));
        }
        if (admin) {
            rights.add(UserRight.of(Right.ADMINISTER));
        }
        return rights;
    }
}
