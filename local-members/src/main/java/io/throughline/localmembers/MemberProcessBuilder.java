package io.throughline.localmembers;

import io.throughline.mapstore.internal.JvmFlags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** How a {@link MemberProcess} is started. Not thread-safe. */
public final class MemberProcessBuilder {

    /** Named as text, because the member may be of another release than this module (see {@link #classPath}). */
    private static final String MAIN_CLASS = "io.throughline.member.MemberCommand";

    private final Path configDirectory;
    private String name = "member";
    private @Nullable Path home;
    private List<String> classPath = List.of();
    private int port;
    private List<String> members = List.of();
    private int healthPort;
    private String heap = "512m";
    private @Nullable Collector collector;
    private @Nullable OutputPipe pipe;
    private final List<String> jvmOptions = new ArrayList<>();
    private final List<String> arguments = new ArrayList<>();
    private final Map<String, String> environment = new LinkedHashMap<>();

    MemberProcessBuilder(Path configDirectory) {
        this.configDirectory = configDirectory;
    }

    /** Shows in logs, health and metrics. Default {@code member}. */
    public MemberProcessBuilder name(String memberName) {
        this.name = memberName;
        return this;
    }

    /** The folder of member.log and of the state file; made if missing. Default: a folder of the member's name. */
    public MemberProcessBuilder home(Path directory) {
        this.home = directory;
        return this;
    }

    /** What to run; default is this JVM's own class path. */
    public MemberProcessBuilder classPath(List<Path> jarsAndFolders) {
        this.classPath = jarsAndFolders.stream().map(Path::toString).toList();
        return this;
    }

    /** This port exactly. Default 0: what hazelcast.yaml says. */
    public MemberProcessBuilder port(int memberPort) {
        this.port = memberPort;
        return this;
    }

    /** {@code host:port} of every member. Default: those of hazelcast.yaml. */
    public MemberProcessBuilder members(List<String> addresses) {
        this.members = List.copyOf(addresses);
        return this;
    }

    /** Default 0: a free one. */
    public MemberProcessBuilder healthPort(int httpPort) {
        this.healthPort = httpPort;
        return this;
    }

    /** As in -Xmx. Default 512m. */
    public MemberProcessBuilder heap(String size) {
        this.heap = size;
        return this;
    }

    /** By default, a small heap gets {@link Collector#SERIAL}, and a larger one {@link Collector#G1}. */
    public MemberProcessBuilder collector(Collector garbageCollector) {
        this.collector = garbageCollector;
        return this;
    }

    /** Starts from this class data archive if it is there: a third of the processor time. */
    public MemberProcessBuilder sharedArchive(Path archive) {
        if (!Files.exists(archive)) {
            return this;
        }
        // Java 25 logs errors about --add-opens, and then uses the archive's classes all the same.
        return jvmOption("-Xlog:cds=off").jvmOption("-XX:SharedArchiveFile=" + archive.toAbsolutePath());
    }

    public MemberProcessBuilder systemProperty(String key, String value) {
        return jvmOption("-D" + key + "=" + value);
    }

    public MemberProcessBuilder jvmOption(String option) {
        jvmOptions.add(option);
        return this;
    }

    /** Sends the member's output to its log through this pipe. The member then needs this JVM for as long as it runs. */
    public MemberProcessBuilder outputThrough(OutputPipe output) {
        this.pipe = output;
        return this;
    }

    /** One more argument of grid-member. */
    public MemberProcessBuilder argument(String argument) {
        arguments.add(argument);
        return this;
    }

    public MemberProcessBuilder environment(String key, String value) {
        environment.put(key, value);
        return this;
    }

    /** Starts the JVM and returns at once; see {@link MemberProcess#awaitReady}. */
    public MemberProcess start() {
        Path directory = home == null ? Path.of(name) : home;
        Path log = directory.resolve("member.log");
        Path stateFile = directory.resolve("state.json");
        try {
            Files.createDirectories(directory);
            Files.deleteIfExists(stateFile);
            ProcessBuilder builder = new ProcessBuilder(OwnSession.of(command(stateFile)))
                    .redirectErrorStream(true)
                    .redirectOutput(
                            pipe == null
                                    ? ProcessBuilder.Redirect.appendTo(log.toFile())
                                    : ProcessBuilder.Redirect.PIPE);
            builder.environment().putAll(environment);
            Process process = builder.start();
            process.getOutputStream().close();
            if (pipe != null) {
                pipe.carry(process, log);
            }
            return new MemberProcess(name, process, log, stateFile);
        } catch (IOException e) {
            throw new UncheckedIOException("can't start " + name + " in " + directory, e);
        }
    }

    private List<String> command(Path stateFile) {
        List<String> options = new ArrayList<>(JvmFlags.member());
        options.add("-Xmx" + heap);
        if (jvmOptions.stream().noneMatch(option -> option.matches("-XX:\\+Use\\w+GC"))) {
            options.add(Objects.requireNonNullElseGet(collector, () -> Collector.forHeap(heap))
                    .flag()); // a JVM that is given two doesn't start
        }
        options.addAll(jvmOptions);
        List<String> settings = new ArrayList<>();
        settings.addAll(List.of("--config", configDirectory.toString(), "--name", name));
        settings.addAll(List.of("--health-port", Integer.toString(healthPort), "--state-file", stateFile.toString()));
        if (port != 0) {
            settings.addAll(List.of("--port", Integer.toString(port)));
        }
        if (!members.isEmpty()) {
            settings.addAll(List.of("--members", String.join(",", members)));
        }
        settings.addAll(arguments);
        return JavaCommand.of(options, classPath, MAIN_CLASS, settings);
    }
}
