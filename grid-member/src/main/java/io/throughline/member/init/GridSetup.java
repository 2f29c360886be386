package io.throughline.member.init;

import io.throughline.admin.GridUsers;
import io.throughline.admin.ShardServers;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.ChannelBinding;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.Tls;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.internal.SubscriberNeeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sets up a grid on PostgreSQL servers that exist: writes its throughline.yaml and passwords, says what it would create on the
 * servers, and creates it. The administrator's password is never stored.
 *
 * <p>The methods that reach a server read throughline.yaml from the folder. They throw a {@link
 * io.throughline.mapstore.StartRefusedException} or a {@link io.throughline.mapstore.GridConfigException} with a message for the user.
 */
public final class GridSetup {

    /**
     * @param faults what keeps members from starting, each with the way out; the tables are created only if there is none
     * @param notPermitted what the administrator was not allowed to do, each with its statement
     */
    public record Problems(List<String> faults, List<String> notPermitted) {}

    private final ConfigFolder folder;
    private final Path throughlineYaml;
    private final List<PostgresUrl> shards;

    /** @param shards one URL for each shard, in the order of throughline.yaml */
    public GridSetup(Path folder, List<PostgresUrl> shards) {
        this(folder, new ConfigFolder(folder).throughlineYaml(), shards);
    }

    /** @param throughlineYaml the file that is read instead of the folder's own, such as a draft of it */
    public GridSetup(Path folder, Path throughlineYaml, List<PostgresUrl> shards) {
        this.throughlineYaml = throughlineYaml;
        this.folder = new ConfigFolder(folder);
        this.shards = List.copyOf(shards);
    }

    /**
     * Writes throughline.yaml, the password files that are missing, and a copy of the URLs' root certificate.
     *
     * @param database the grid's database; if null, that of the URLs, and {@code throughline} if they name none
     * @param durability null leaves the key out, which means standbys
     * @throws IllegalArgumentException if the URLs contradict each other, or a certificate is missing
     */
    public void writeConfig(@Nullable String database, @Nullable Durability durability, int members)
            throws IOException {
        Tls tls = tls();
        ChannelBinding binding = common("channel_binding", PostgresUrl::channelBinding);
        Duration connectTimeout = common("connect_timeout", PostgresUrl::connectTimeout);
        folder.writeThroughlineYaml(
                Objects.requireNonNullElse(database == null ? database() : database, "throughline"),
                members,
                shards.stream().map(PostgresUrl::hosts).toList(),
                tls,
                tls == Tls.VERIFY_CA || tls == Tls.VERIFY_FULL ? rootCertificate(tls) : null);
        folder.stateConnections(binding, connectTimeout);
        if (durability != null) {
            folder.stateDurability(durability);
        }
    }

    /** The database that the URLs name, if any does. */
    public @Nullable String database() {
        return common("database", PostgresUrl::database);
    }

    /** The {@code sslmode} that the URLs name, if any does. */
    public @Nullable Tls tls() {
        return common("sslmode", PostgresUrl::tls);
    }

    private Path rootCertificate(Tls tls) {
        String named = System.getenv("HOME");
        String home = named == null || named.isBlank() ? System.getProperty("user.home") : named;
        Path file = Objects.requireNonNullElse(
                common("sslrootcert", PostgresUrl::rootCertificate),
                Path.of(home, ".postgresql", "root.crt")); // libpq's default
        if (!file.equals(PostgresUrl.SYSTEM_ROOTS) && (!Files.isRegularFile(file) || !Files.isReadable(file))) {
            throw new IllegalArgumentException("sslmode " + tls.sslmode() + " needs the certificate that signed the"
                    + " server's, but " + file + " can't be read. Name the file in the URL, by sslrootcert=FILE"
                    + ", or add sslrootcert=system if a public authority has signed it");
        }
        return file;
    }

    private <T> @Nullable T common(String name, Function<PostgresUrl, @Nullable T> part) {
        List<T> values =
                shards.stream().map(part).filter(Objects::nonNull).distinct().toList();
        if (values.size() > 1) {
            throw new IllegalArgumentException(
                    "the URLs differ in their " + name + ", but all shards of a grid have the same");
        }
        return values.isEmpty() ? null : values.get(0);
    }

    /** Opens the administrator's connection to the primary of a shard, counted from 0. The caller closes it. */
    public Connection connect(int shard) throws SQLException {
        GridConfig grid = config();
        return servers(grid).connect(grid.shards().get(shard), administrator(shard));
    }

    /** Says in sentences what {@link #apply} would create or change; empty if everything is there. Changes nothing on the servers. */
    public List<String> plan() {
        return onEachShard(config(), ShardServers::plan);
    }

    /** Returns the names for this grid's roles, which differ from those of the grids in the servers' other databases. */
    public GridRoles chooseRoles() throws SQLException {
        List<Connection> primaries = new ArrayList<>();
        try {
            for (int shard = 0; shard < shards.size(); shard++) {
                primaries.add(connect(shard));
            }
            return GridRoles.choose(primaries, config().database().name());
        } finally {
            for (Connection primary : primaries) {
                primary.close();
            }
        }
    }

    /** Says what logical subscribers need before {@link #apply} creates tables. Changes nothing on the servers. */
    public List<SubscriberNeeds> subscribers() {
        return onEachShard(
                config(),
                (servers, shard, administrator) ->
                        servers.subscribers(shard, administrator).stream().toList());
    }

    /** Creates the roles, the database, the settings and the tables that are missing. */
    public Problems apply() {
        return apply(false);
    }

    /** @param subscribersReady whether the user has said that the {@link #subscribers} have their SQL */
    public Problems apply(boolean subscribersReady) {
        Problems problems = applyWithoutTables();
        if (problems.faults().isEmpty() && subscribersReady) {
            ShardServers.migrateForReadySubscribers(config(), null);
        } else if (problems.faults().isEmpty()) {
            Throughline.migrate(throughlineYaml, null);
        }
        return problems;
    }

    /** As {@link #apply()}, but leaves the migration to the grid's next start. */
    public Problems applyWithoutTables() {
        GridConfig grid = config();
        List<String> notPermitted = onEachShard(grid, ShardServers::prepare);
        return new Problems(ShardServers.faults(grid), notPermitted);
    }

    /** Creates the users' groups and the first administrator of a secure grid, and returns remarks for the operator. */
    public List<String> setUpUsers() {
        GridConfig grid = config();
        return new GridUsers(grid, shard -> administrator(grid.shards().indexOf(shard)))
                .setUp(SecureFolder.at(folder.path()).providePassword())
                .notes();
    }

    /** The SQL for an administrator who prepares the primaries with psql instead. It holds no password. */
    public String script() {
        return servers(config()).script();
    }

    private interface Work<T> {
        List<T> on(ShardServers servers, ShardConfig shard, Administrator administrator);
    }

    private <T> List<T> onEachShard(GridConfig grid, Work<T> work) {
        ShardServers servers = servers(grid);
        List<T> lines = new ArrayList<>();
        for (int shard = 0; shard < grid.shards().size(); shard++) {
            lines.addAll(work.on(servers, grid.shards().get(shard), administrator(shard)));
        }
        return lines;
    }

    private Administrator administrator(int shard) {
        return shards.get(shard).login();
    }

    private GridConfig config() {
        return new GridConfigReader().read(throughlineYaml);
    }

    private ShardServers servers(GridConfig grid) {
        return new ShardServers(grid, () -> {
            try {
                return folder.password("replicator");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
