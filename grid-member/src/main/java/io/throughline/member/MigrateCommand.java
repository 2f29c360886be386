package io.throughline.member;

import io.throughline.admin.CurrentShards;
import io.throughline.admin.ShardServers;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.member.log.LogFormat;
import io.throughline.member.log.MemberLog;
import io.throughline.member.process.ExitCode;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code java -jar grid-member.jar migrate}: schemas and tables, for members that don't hold the owner's password. */
@Command(
        name = "migrate",
        description = "Creates or updates the grid's schemas and tables on every shard, and exits.",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Every shard is up to date.",
            "2:The command line is invalid.",
            "69:A shard cannot be reached or changed, or belongs to another grid.",
            "78:throughline.yaml or the password file is missing or invalid."
        },
        footer = {
            "",
            "You can run it again at any time, even while members are serving. It applies",
            "only the changes that are missing.",
            "",
            "Examples:",
            "  grid-member migrate --config config",
            "  grid-member migrate --config config --dry-run",
            "  grid-member migrate --config config --remove-triggers",
            "  grid-member migrate --config config --password-file owner.password"
        })
final class MigrateCommand implements Callable<Integer> {

    @Option(
            names = "--config",
            paramLabel = "DIR",
            defaultValue = "${env:THROUGHLINE_CONFIG:-config}",
            description = "The folder with throughline.yaml.")
    private Path config = Path.of("config");

    @Option(
            names = "--user",
            paramLabel = "ROLE",
            defaultValue = MigrationConfig.OWNER,
            description = "With --password-file: the role that owns the tables.")
    private String user = MigrationConfig.OWNER;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "A file with that role's password. Default: the role and the password under migration in"
                    + " throughline.yaml.")
    private @Nullable Path passwordFile;

    @Option(names = "--dry-run", description = "Print the SQL that would be run on each shard, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--remove-triggers",
            description = "Only remove the triggers of outside-writes: seen-at-once from all tables. The next schema"
                    + " migration creates them again for each map that still has this setting.")
    private boolean removeTriggers;

    @Option(
            names = "--subscribers-ready",
            description = "Create tables and columns even if a publication takes them in, because you have run the"
                    + " printed SQL on its subscribers.")
    private boolean subscribersReady;

    @Option(
            names = "--accept-restored",
            paramLabel = "SHARD",
            description =
                    "Only take back a shard that was restored from before a move, although it lacks rows. Read docs/operations/backup.md first.")
    private @Nullable String restored;

    @Option(
            names = "--reopen",
            paramLabel = "SHARD",
            description =
                    "Only let applications use the partitions that --accept-restored found missing. Rows that you have not imported are lost.")
    private @Nullable String reopened;

    @Option(
            names = "--raise-counters",
            paramLabel = "N",
            description =
                    "Only add N to each counter and fence that a restore has set back, and let applications use them again. 0 confirms them as they are.")
    private @Nullable Long raise;

    @Override
    public Integer call() {
        MemberLog.configure(LogFormat.PLAIN, "migrate", Map.of());
        try {
            Path file = config.resolve("throughline.yaml");
            MigrationConfig owner = passwordFile == null ? null : MigrationConfig.of(user, passwordFile);
            if (raise != null) {
                return raiseCounters(file, owner, raise);
            }
            if (reopened != null) {
                return reopen(file, owner, reopened);
            }
            if (restored != null) {
                ShardServers.acceptRestored(new GridConfigReader().read(file), owner, restored, dryRun)
                        .forEach(System.out::println);
                return 0;
            }
            if (removeTriggers) {
                return removeTriggers(file, owner);
            }
            if (dryRun) {
                System.out.println(Throughline.migrationScript(file, owner));
                return 0;
            }
            GridConfig migrated = CurrentShards.withoutLost(migrate(file, owner));
            System.out.println("up to date: " + String.join(", ", migrated.shardNames()) + ", each with maps "
                    + migrated.tables().stream().map(GridMapConfig::name).collect(Collectors.joining(", ")));
            return 0;
        } catch (GridConfigException e) {
            return ended(ExitCode.CONFIG, e);
        } catch (StartRefusedException e) {
            return ended(ExitCode.START_REFUSED, e);
        }
    }

    private GridConfig migrate(Path file, @Nullable MigrationConfig owner) {
        if (!subscribersReady) {
            return Throughline.migrate(file, owner);
        }
        GridConfig grid = new GridConfigReader().read(file);
        ShardServers.migrateForReadySubscribers(grid, owner);
        return grid;
    }

    private int raiseCounters(Path file, @Nullable MigrationConfig owner, long amount) {
        if (amount < 0 || reopened != null || restored != null || removeTriggers) {
            MemberCommand.complain(
                    "--raise-counters needs a number from 0 up, and does not go with --reopen, --accept-restored or --remove-triggers. Nothing was changed.");
            return ExitCode.USAGE.status();
        }
        ShardServers.raiseCounters(new GridConfigReader().read(file), owner, amount, dryRun)
                .forEach(System.out::println);
        return 0;
    }

    private int reopen(Path file, @Nullable MigrationConfig owner, String shard) {
        if (restored != null || removeTriggers) {
            MemberCommand.complain(
                    "--reopen does not go with --accept-restored or --remove-triggers. Nothing was changed.");
            return ExitCode.USAGE.status();
        }
        System.out.println(ShardServers.reopen(new GridConfigReader().read(file), owner, shard, dryRun));
        return 0;
    }

    private int removeTriggers(Path file, @Nullable MigrationConfig owner) {
        if (dryRun) {
            MemberCommand.complain("--remove-triggers does not go with --dry-run. Nothing was changed.");
            return ExitCode.USAGE.status();
        }
        Throughline.removeTriggers(file, owner);
        System.out.println("No table has triggers of Throughline any more.");
        return 0;
    }

    private static int ended(ExitCode code, RuntimeException why) {
        MemberCommand.complain(why.getMessage());
        return code.status();
    }
}
