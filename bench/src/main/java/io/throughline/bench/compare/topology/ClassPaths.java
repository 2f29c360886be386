package io.throughline.bench.compare.topology;

import io.throughline.bench.compare.peers.Peer;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a peer's JVM runs: this JVM's own class path, and before it, for peers that aren't Throughline's Hazelcast, the jars
 * of a folder that is named like the peer. Immutable.
 *
 * @param folder of such folders
 * @param baseline the folder with all jars of the members of {@link Peer#BASELINE}
 */
public record ClassPaths(Path folder, @Nullable Path baseline) {

    private static final String HAZELCAST = "hazelcast-\\d.*\\.jar";

    public ClassPaths(Path folder) {
        this(folder, null);
    }

    static List<String> own() {
        return List.of(System.getProperty("java.class.path").split(File.pathSeparator));
    }

    /** @throws CommandFailed if the peer's own jars aren't there */
    List<String> ofMember(Peer peer) {
        return switch (peer.grid()) {
            case THROUGHLINE -> peer == Peer.BASELINE ? jarsIn(Objects.requireNonNull(baseline)) : own();
            case NONE, UPSERT, PLAIN -> own();
            case GENERIC -> after(jars(peer), entry -> !entry.matches(HAZELCAST));
            case OTHER -> after(jars(peer), entry -> true);
        };
    }

    /** Hazelcast's own peers are all loaded through the client that ships; see {@link #ofMember} for the others. */
    List<String> ofLoader(Peer peer) {
        return peer.grid() == Peer.Grid.OTHER ? ofMember(peer) : own();
    }

    private static List<String> after(List<String> jars, Predicate<String> kept) {
        return Stream.concat(
                        jars.stream(),
                        own().stream()
                                .filter(entry ->
                                        kept.test(Path.of(entry).getFileName().toString())))
                .toList();
    }

    private List<String> jars(Peer peer) {
        Path jars = folder.resolve(peer.id());
        if (!Files.isDirectory(jars)) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "The jars of " + peer.id() + " are not in " + jars
                            + ". ./grid bench fetches them with Maven when it"
                            + " builds; leave this peer out with --peers, or run it once with the network.");
        }
        return jarsIn(jars);
    }

    private static List<String> jarsIn(Path jars) {
        try (Stream<Path> files = Files.list(jars)) {
            return files.map(Path::toString)
                    .filter(file -> file.endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(jars + " can't be read", e);
        }
    }
}
