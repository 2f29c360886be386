package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.PatchStatus.Kind;
import io.throughline.mapstore.config.ConsoleConfig;
import io.throughline.mapstore.config.DatabaseConfig;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.UndeclaredMaps;
import io.throughline.mapstore.config.text.Forms;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the blocks of throughline.yaml, and checks what one of them demands of another. */
final class GridSections {

    private static final Bounds<Integer> PARTITIONS =
            new Bounds<>(271, 1, (int) Short.MAX_VALUE, "a row keeps its partition as a smallint");

    private static final Bounds<Integer> MEMBERS =
            new Bounds<>(3, 1, 100, "a majority of them has to hear each other before any of them serves");

    private final Section root;
    private final Path folder;
    private final CredentialsReader credentials;

    /** @param folder paths are relative to it */
    GridSections(Section root, Path folder, CredentialsReader credentials) {
        this.root = root;
        this.folder = folder;
        this.credentials = credentials;
    }

    GridConfig read(Path file) {
        String grid = root.text("grid", "throughline", Forms.GRID);
        int partitions = root.number("partitions", PARTITIONS);
        int members = root.number("members", MEMBERS);
        boolean strictLease = root.flag("strict-lease", false);
        boolean resharding = root.flag("resharding", false);
        Durability durability = root.choice("durability", Durability.STANDBYS);
        DatabaseConfig database = database();
        MigrationConfig migration = migration(database);
        List<ShardConfig> shards = new ShardsReader().read(root);
        if (!resharding) {
            checkEachShardHasPartitions(partitions, shards.size());
        }
        LimitsReader limits = new LimitsReader(root, folder);
        UndeclaredMaps undeclaredMaps =
                root.has("undeclared-maps") ? root.choice("undeclared-maps", UndeclaredMaps.REFUSE) : null;
        MapsReader.Maps maps = new MapsReader(
                        root,
                        limits.readFrom(),
                        shards.stream().map(ShardConfig::name).toList())
                .read(undeclaredMaps == UndeclaredMaps.STORE);
        ConsoleConfig console = console();
        Set<Patch> switchedOff = switchedOff();
        List<String> allowedPackages = AllowedPackagesReader.read(root);
        SecurityConfig security = SecurityReader.read(root, folder);
        root.refuseUnknownKeys();
        return new GridConfig(
                file,
                grid,
                partitions,
                members,
                strictLease,
                database,
                migration,
                shards,
                limits.connections(),
                limits.write(),
                limits.read(),
                limits.attempts(),
                limits.fallback(),
                maps.byName(),
                undeclaredMaps,
                console,
                durability,
                switchedOff,
                allowedPackages,
                maps.patterns(),
                security,
                resharding);
    }

    private ConsoleConfig console() {
        Section section = root.section("console");
        ConsoleConfig console = new ConsoleConfig(
                section.flag("enabled", ConsoleConfig.DEFAULT.enabled()),
                section.flag("show-values", ConsoleConfig.DEFAULT.showValues()));
        section.refuseUnknownKeys();
        return console;
    }

    private Set<Patch> switchedOff() {
        Section section = root.section("speed-ups");
        Set<Patch> off = EnumSet.noneOf(Patch.class);
        for (Patch patch : Patch.of(Kind.SPEED_UP)) {
            if (!section.flag(patch.key(), true)) {
                off.add(patch);
            }
        }
        section.refuseUnknownKeys();
        return off;
    }

    private DatabaseConfig database() {
        Section section = root.section("database");
        String name = section.text("name", "throughline", Forms.IDENTIFIER);
        DatabaseConfig database = new DatabaseConfig(name, credentials.read(section, "throughline"));
        section.refuseUnknownKeys();
        return database;
    }

    private @Nullable MigrationConfig migration(DatabaseConfig database) {
        if (!root.has("migration")) {
            return null;
        }
        Section section = root.section("migration");
        MigrationConfig migration = new MigrationConfig(credentials.read(section, MigrationConfig.OWNER));
        String server = database.credentials().user();
        if (migration.credentials().user().equals(server)) {
            section.problem(
                    "user",
                    "is " + server + ", as is database.user; the role that serves clients must not be"
                            + " able to change tables");
        }
        section.refuseUnknownKeys();
        return migration;
    }

    private void checkEachShardHasPartitions(int partitions, int shards) {
        if (partitions < shards) {
            root.problem(
                    "partitions",
                    partitions + " can't be shared among " + shards + " shards; each needs one partition at least");
        }
    }
}
