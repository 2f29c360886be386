package io.throughline.member.init;

import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.Tls;
import io.throughline.mapstore.config.reader.GridConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * init keeps the files that are there, so an option that says something else would be ignored in silence. Each of these methods throws a
 * {@link GridConfigException} instead.
 */
public record KeptFiles(ConfigFolder folder) {

    public GridConfig config() {
        return new GridConfigReader().read(folder.throughlineYaml());
    }

    /** @param database the value of {@code --database} */
    public void refuseOtherServers(List<PostgresUrl> urls, @Nullable String database) throws IOException {
        Path file = folder.throughlineYaml();
        GridConfig grid = config();
        GridSetup typed = new GridSetup(folder.path(), urls);
        refuseOther(
                "--shard",
                file,
                urls.isEmpty() ? null : urls.stream().map(PostgresUrl::hosts).toList(),
                grid.shards().stream().map(ShardConfig::hosts).toList());
        refuseOther(
                database == null ? "the URL's database" : "--database",
                file,
                database == null ? typed.database() : database,
                grid.database().name());
        Tls tls = typed.tls();
        refuseOther(
                "the URL's sslmode",
                file,
                tls == null ? null : tls.sslmode(),
                grid.connections()
                        .tls()
                        .towards(grid.shards().getFirst().hosts().getFirst())
                        .sslmode());
        Path kept = grid.connections().rootCertificate();
        for (PostgresUrl url : urls) {
            url.contradiction(grid.connections()).ifPresent(found -> refuseOther("the URL", file, "otherwise", found));
            Path given = url.rootCertificate();
            if (given != null && kept != null && Files.mismatch(given, kept) >= 0) {
                refuseOther("the URL's sslrootcert", file, given, kept);
            }
        }
    }

    /** @param listed the members in hazelcast.yaml */
    public void refuseOtherMembers(List<HostAndPort> typed, List<String> listed) {
        refuseOther("--members", folder.hazelcastYaml(), typed.toString(), listed.toString());
    }

    public void refuseMissingTables(List<String> typed) {
        GridConfig grid = config();
        for (String table : typed) {
            if (!grid.hasMapOn(table)) {
                throw new GridConfigException(
                        folder.throughlineYaml() + " is there, and has no map with table: " + table
                                + ". Add the map to it (docs/guides/your-tables.md), or write both files anew by --overwrite");
            }
        }
    }

    public void refuseOtherDurability(Durability typed) {
        refuseOther(
                "--durability",
                folder.throughlineYaml(),
                typed.key(),
                config().durability().key());
    }

    private static void refuseOther(String option, Path file, @Nullable Object given, Object found) {
        if (given != null && !given.equals(found)) {
            throw new GridConfigException(file + " is there, and says " + found + " where " + option + " says " + given
                    + ". Leave out the option, or write both files anew by --overwrite");
        }
    }
}
