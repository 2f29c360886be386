package io.throughline.cli.command.up;

import io.throughline.cli.folder.FolderLock;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.local.RestartOutcome;
import io.throughline.cli.local.RestartRequest;
import io.throughline.cli.local.TableAddition;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import io.throughline.member.init.PostgresUrl;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** {@code up --table} on a grid that exists: shows the plan, asks, adds the maps, and restarts the members if they are running. */
record TableDialogue(GridDirectory directory, PostgresOptions options, Screen screen) {

    /**
     * @param changesStart whether the command has options that only a start can honour
     * @return the exit status, or nothing if {@code up} is to start the grid
     */
    OptionalInt run(boolean changesStart) {
        TableAddition addition = new TableAddition(directory, options.tables());
        List<PostgresUrl> urls = options.urlsOf(directory, addition.rememberedUrls());
        options.tables().stream()
                .filter(table -> !addition.isNew(table))
                .forEach(table ->
                        screen.sayRaw("The table " + table + " already has the map " + addition.mapOn(table) + "."));
        if (options.tables().stream().noneMatch(addition::isNew)) {
            options.migrateIfSubscribersAreReady(directory);
            return OptionalInt.empty();
        }
        if (FolderLock.holder(directory).isEmpty()) {
            FolderLock lock = FolderLock.take(directory);
            try (lock) {
                return add(addition, urls, "Start the grid.")
                        ? OptionalInt.empty()
                        : OptionalInt.of(ExitCode.NO.status());
            }
        }
        if (changesStart) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "The grid is running, and --members, --heap, --drop-in and --any-map apply only to a start. Leave them out, or run './grid down' first.");
        }
        try (RestartRequest request = RestartRequest.open(directory)) {
            return OptionalInt.of(
                    add(addition, urls, "Restart the members one by one.")
                            ? RestartCommand.send(request, false, screen, this::report)
                            : ExitCode.NO.status());
        }
    }

    private boolean add(TableAddition addition, List<PostgresUrl> urls, String lastStep) {
        List<PostgresUrl> administrators =
                urls.stream().map(url -> options.withPassword(url, screen)).toList();
        List<String> changes = new ArrayList<>(addition.plan(administrators));
        options.tables().stream()
                .filter(addition::isNew)
                .forEach(table -> changes.add("Add the map " + addition.mapOn(table) + " on the table " + table + " to "
                        + directory.throughlineYaml() + "."));
        changes.add(lastStep);
        screen.printRaw("Changes to " + urls.get(0) + " and its grid:");
        changes.forEach(change -> screen.printRaw("  - " + change));
        if (!options.agreed(screen)) {
            return false;
        }
        addition.apply(administrators, options.subscribersReady())
                .forEach(skipped -> screen.sayRaw("Skipped: " + skipped));
        return true;
    }

    private void report(RestartOutcome outcome) {
        RestartCommand.print(outcome, screen);
        if (!outcome.remaining().isEmpty()) {
            screen.sayRaw("The new maps are in " + directory.throughlineYaml()
                    + ". Use them only after './grid restart' has succeeded.");
        }
    }
}
