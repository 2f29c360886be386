package io.throughline.member;

import static java.util.stream.Collectors.joining;

import io.throughline.localmembers.MemberProcess;
import io.throughline.localmembers.MemberProcessBuilder;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.Shard;
import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.member.config.HazelcastYaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Where a grid under test keeps its data, configuration and logs. Gone when it is closed. */
record GridFolder(Path path, List<Integer> memberPorts) {

    static GridFolder create(int members) {
        return new GridFolder(TemporaryFolder.create("throughline-grid"), PortClaims.untilExit(members));
    }

    List<String> memberAddresses() {
        return memberPorts.stream().map(port -> "127.0.0.1:" + port).toList();
    }

    Path configDirectory() {
        return path.resolve("config");
    }

    /**
     * What the files say.
     *
     * @param directory holds hazelcast.yaml and throughline.yaml
     * @param database on every shard
     * @param members where they are reached
     * @param change to hazelcast.yaml
     */
    record MemberConfig(
            Path directory, String database, LocalShards shards, List<String> members, UnaryOperator<String> change) {}

    void writeConfig(LocalShards shards) {
        writeConfig(new MemberConfig(configDirectory(), "throughline", shards, memberAddresses(), yaml -> yaml));
    }

    void writeConfig(MemberConfig config) {
        Path throughlineYaml = config.directory().resolve("throughline.yaml");
        // For members within applications. From 5701 on they would take a port of a ./grid that another module's tests
        // are starting.
        String hazelcastYaml = HazelcastYaml.forMembers(config.members())
                .replace("port: 5701", "port: " + PortClaims.untilExit(1).get(0));
        try {
            Files.createDirectories(config.directory());
            Files.writeString(throughlineYaml, throughlineYaml(config.database(), config.shards()));
            Files.writeString(
                    config.directory().resolve("hazelcast.yaml"),
                    config.change().apply(hazelcastYaml));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * For when the first member has made the schema: whoever starts from now on only checks it, as with ./grid. Of two that
     * start together one would wait for the other's migration, 2 to 4 s of a start (measured on two cores).
     */
    void endMigrations(Path directory) {
        replaceIn(directory.resolve("throughline.yaml"), "(?s)migration:.*?(?=shards:)", "");
    }

    /** Keeps only the first three maps, so that other tests may append maps of their own. Leaves the grid's choices at their defaults. */
    void keepOnlyTheSimpleMaps() {
        replaceIn(configDirectory().resolve("throughline.yaml"), "(?s)  codes:.*", "");
        replaceIn(
                configDirectory().resolve("throughline.yaml"),
                "(?s)whole-map-calls: memory.*undeclared-maps: refuse\n",
                "");
    }

    private static void replaceIn(Path file, String pattern, String replacement) {
        try {
            Files.writeString(file, Files.readString(file).replaceFirst(pattern, replacement));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Tests look into memory with queries, and check what hazelcast.yaml alone denies to Management Center. */
    private static String throughlineYaml(String database, LocalShards shards) {
        return """
                database:
                  name: %s
                  user: throughline
                  password-file: %s
                migration:
                  user: throughline_owner
                  password-file: %s
                shards:
                %s
                whole-map-calls: memory
                management-center-writes: true
                undeclared-maps: refuse
                maps:
                  kv: {value-format: text}
                  documents: {value-format: json}
                  blobs: {value-format: binary}
                  codes: {value-format: text, entry-ttl: row}
                  longs: {key-format: long, value-format: text}
                  integers: {key-format: integer, value-format: text}
                  uuids: {key-format: uuid, value-format: text}
                """.formatted(
                        database,
                        shards.secrets().application(),
                        shards.secrets().owner(),
                        shards.shards().stream().map(GridFolder::hosts).collect(joining("\n")));
    }

    private static String hosts(Shard shard) {
        return "  " + shard.name() + ": {hosts: ["
                + shard.hosts().stream().map(host -> '"' + host + '"').collect(joining(", ")) + "]}";
    }

    /** @param number 1 for the first */
    MemberProcessBuilder member(int number) {
        return member(number, configDirectory());
    }

    MemberProcessBuilder member(int number, Path config) {
        String name = "member-" + number;
        return MemberProcess.builder(config)
                .name(name)
                .home(path.resolve("members").resolve(name))
                .port(memberPorts.get(number - 1))
                .heap("256m")
                // Tests stall these members or fill their heaps, and need them to stay. A later value overrides this
                // one.
                .systemProperty("throughline.max.silence.seconds", "11")
                // These members live for seconds: compiling well costs more than it brings.
                .jvmOption("-XX:TieredStopAtLevel=1");
    }

    /** Keeps the members' logs for whoever wants to know why a test failed, and removes the rest. */
    void close() {
        try {
            keepLogsIn(Files.createDirectories(Path.of("target", "grid-logs")));
            delete();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void keepLogsIn(Path directory) throws IOException {
        for (int number = 1; number <= memberPorts.size(); number++) {
            Path log = path.resolve("members").resolve("member-" + number).resolve("member.log");
            if (Files.exists(log)) {
                Files.copy(log, directory.resolve("member-" + number + ".log"), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private void delete() throws IOException {
        try (Stream<Path> all = Files.walk(path)) {
            for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
