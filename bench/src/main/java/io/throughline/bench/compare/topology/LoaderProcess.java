package io.throughline.bench.compare.topology;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.throughline.bench.compare.loader.LoaderMain;
import io.throughline.bench.compare.loader.LoaderSetup;
import io.throughline.bench.compare.loader.ProofReport;
import io.throughline.bench.compare.loader.StepOrder;
import io.throughline.bench.compare.loader.StepReport;
import io.throughline.bench.compare.peers.Peer;
import io.throughline.mapstore.json.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The load generator's JVM, as this one talks to it: JSON, a line each way. For one thread. */
public final class LoaderProcess implements AutoCloseable {

    private static final String HEAP = "512m";
    private static final Duration STARTED_WITHIN = Duration.ofMinutes(2);

    /** A minute for some millions of keys. */
    private static final Duration ALL_KEYS_WITHIN = Duration.ofMinutes(20);

    /** Beyond a step's length: its last answers are waited for. */
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(60);

    private final ChildJvm process;

    private LoaderProcess(ChildJvm process) {
        this.process = process;
    }

    /**
     * Returns when it has connected.
     *
     * @throws io.throughline.cli.terminal.CommandFailed if it ended instead or took too long, here and below
     */
    public static LoaderProcess start(LoaderSetup setup, Members.Place place) {
        // An embedded member has the same threads and heap as the other members.
        return setup.peer() == Peer.EMBEDDED
                ? start(setup, place.classPaths(), place.folder(), place.flags(), place.heap())
                : start(setup, place.classPaths(), place.folder());
    }

    static LoaderProcess start(LoaderSetup setup, ClassPaths classPaths, Path folder) {
        return start(setup, classPaths, folder, PeerFlags.of(setup.peer()), HEAP);
    }

    private static LoaderProcess start(
            LoaderSetup setup, ClassPaths classPaths, Path folder, List<String> flags, String heap) {
        LoaderProcess loader = new LoaderProcess(ChildJvm.start(
                flags,
                classPaths.ofLoader(setup.peer()),
                heap,
                LoaderMain.class,
                List.of(),
                folder.resolve("load-" + setup.peer().id() + ".log")));
        try {
            loader.process.send(loader.written(setup));
            loader.process.awaitLine("its start", STARTED_WITHIN);
            return loader;
        } catch (RuntimeException e) {
            loader.close();
            throw e;
        }
    }

    public StepReport run(StepOrder order) {
        process.send(written(order));
        Duration within = ANSWERED_WITHIN.plusMillis(order.millis());
        return read(process.awaitLine(order.workload().id(), within), StepReport.class);
    }

    /**
     * Has the keys put and read that {@link io.throughline.bench.compare.loader.Workload#READ_CACHED} reads.
     *
     * @return milliseconds since the first of these puts began: members forget each some time after its put
     */
    public long remember() {
        process.send(LoaderMain.REMEMBER);
        return read(process.awaitLine("what is to be in memory", ANSWERED_WITHIN), Long.class);
    }

    /** Gives a map with {@code keep-for} the entries that it would hold after days of Zipf-distributed calls at this rate. */
    public void fill(double callsPerSecond) {
        process.send(LoaderMain.FILL);
        process.send(written(callsPerSecond));
        process.awaitLine("the entries that are kept", ALL_KEYS_WITHIN);
    }

    /** Nothing can be run afterwards. */
    public ProofReport prove() {
        process.send(LoaderMain.PROVE);
        return read(process.awaitLine("the proof", ALL_KEYS_WITHIN), ProofReport.class);
    }

    private String written(Object order) {
        try {
            return Json.MAPPER.writeValueAsString(order);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(order + " can't be written", e);
        }
    }

    private <T> T read(String line, Class<T> type) {
        try {
            return Json.MAPPER.readValue(line, type);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the load generator said " + line, e);
        }
    }

    public long pid() {
        return process.pid();
    }

    @Override
    public void close() {
        process.close();
    }
}
