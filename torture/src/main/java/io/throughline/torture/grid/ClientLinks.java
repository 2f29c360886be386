package io.throughline.torture.grid;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * How the resilient clients reach the grid's first shards. They reach a shard that is added later by its stored addresses.
 *
 * @param throughlineYaml the file that they open
 * @param links empty if they connect to the servers themselves
 */
public record ClientLinks(Path throughlineYaml, List<Link> links) implements AutoCloseable {

    /** Writes a copy of the members' file in which every host is behind a link. It lies beside that file, whose paths may be relative. */
    static ClientLinks before(List<ShardConfig> shards, Path ofMembers) {
        List<Link> links = new ArrayList<>();
        try {
            String yaml = Files.readString(ofMembers);
            for (ShardConfig shard : shards) {
                Link link = new Link(shard.name());
                links.add(link);
                for (HostAndPort host : shard.hosts()) {
                    String quoted = "\"" + host + "\"";
                    if (!yaml.contains(quoted)) {
                        throw new IOException(ofMembers + " does not contain " + quoted);
                    }
                    yaml = yaml.replace(quoted, "\"" + link.to(host) + "\"");
                }
            }
            return new ClientLinks(
                    Files.writeString(ofMembers.resolveSibling("throughline-client.yaml"), yaml), List.copyOf(links));
        } catch (IOException e) {
            links.forEach(Link::close);
            throw new UncheckedIOException("the clients' links to the shards cannot be set up", e);
        }
    }

    @Override
    public void close() {
        links.forEach(Link::close);
    }
}
