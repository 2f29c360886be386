package io.throughline.cli.local;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.Tls;
import io.throughline.member.init.PostgresUrl;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the user asks of {@code up --postgres}.
 *
 * @param urls one for each shard
 * @param durability null if the user has not chosen one
 * @param resetPasswords whether roles of the grid that already exist may get new passwords
 * @param tables the user's own tables, each of which gets a map
 */
public record PostgresRequest(
        List<PostgresUrl> urls, @Nullable Durability durability, boolean resetPasswords, List<String> tables) {

    public PostgresRequest {
        urls = List.copyOf(urls);
        tables = List.copyOf(tables);
    }

    /** Whether both name the same servers for each shard. The order of a shard's hosts doesn't matter. */
    boolean namesServersOf(GridConfig grid) {
        return urls.stream()
                .map(url -> Set.copyOf(url.hosts()))
                .toList()
                .equals(grid.shards().stream()
                        .map(shard -> Set.copyOf(shard.hosts()))
                        .toList());
    }

    /** Says what the configuration has where it contradicts this request. What the request leaves out contradicts nothing. */
    public Optional<String> contradiction(GridConfig grid) {
        if (!namesServersOf(grid)) {
            return Optional.of("the servers "
                    + String.join(
                            " and ",
                            grid.shards().stream()
                                    .map(shard -> shard.hosts().toString())
                                    .toList()));
        }
        for (PostgresUrl url : urls) {
            Tls tls = grid.connections().tls().towards(url.hosts().getFirst());
            if (url.database() != null && !url.database().equals(grid.database().name())) {
                return Optional.of("the database " + grid.database().name());
            }
            if (url.tls() != null && url.tls() != tls) {
                return Optional.of("the sslmode " + tls.sslmode());
            }
            Optional<String> other = url.contradiction(grid.connections());
            if (other.isPresent()) {
                return other;
            }
        }
        for (String table : tables) {
            if (!grid.hasMapOn(table)) {
                return Optional.of("no map with table: " + table);
            }
        }
        return durability == null || durability == grid.durability()
                ? Optional.empty()
                : Optional.of("the durability " + grid.durability().key());
    }

    /**
     * Returns the user's choice, or else a default that promises no more than the servers can keep. A server that may have
     * standbys never gets a weaker mode by default, and is never made to wait for standbys that the user has not named.
     *
     * @param servers the primary of each shard
     * @throws CommandFailed if only the user can decide
     */
    Durability durabilityOn(List<ServerFacts> servers) {
        if (durability != null) {
            return durability;
        }
        if (namesStandbys()) {
            return Durability.STANDBYS;
        }
        if (servers.stream().anyMatch(ServerFacts::replicates)) {
            throw new CommandFailed(ExitCode.USAGE, """
                    The URL names one server, but that server replicates to others. Nothing was changed. Choose one:
                      Name the standbys too, as in postgresql://host1:5432,host2:5432/. Writes then wait for a standby.
                      Add --durability provider if a managed service keeps the copies and fails over.
                      Add --durability single to rely on this server's disk alone.""");
        }
        return Durability.SINGLE;
    }

    boolean namesStandbys() {
        return urls.stream().anyMatch(url -> url.hosts().size() > 1);
    }
}
