package io.throughline.mapstore;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.settings.ApplicationSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the member of an application that was written for stock Hazelcast. Thread-safe. */
final class EmbeddedStart {

    private static final String FOLDER_VARIABLE = "THROUGHLINE_CONFIG";
    private static final long LOOK_MILLIS = 50;

    /** Static, because Hazelcast's instance names are. */
    private static final Map<String, Object> LOCK_BY_NAME = new ConcurrentHashMap<>();

    private static final Logger log = LoggerFactory.getLogger(Throughline.class);

    private EmbeddedStart() {}

    /** The variable and the default are those of grid-member, so an application finds what init has written. */
    static Path findSettings(Config hazelcast) {
        // Config.getProperty falls back to the system property.
        Path place = Path.of(Objects.requireNonNullElse(
                hazelcast.getProperty(ThroughlineListener.CONFIG_PROPERTY),
                System.getenv().getOrDefault(FOLDER_VARIABLE, "config")));
        Path file = Files.isDirectory(place) ? place.resolve("throughline.yaml") : place;
        if (!Files.exists(file)) {
            throw new GridConfigException(file.toAbsolutePath()
                    + " does not exist. Run 'grid-member init --drop-in', and name its folder" + " with the variable "
                    + FOLDER_VARIABLE + " or the property " + ThroughlineListener.CONFIG_PROPERTY + ".");
        }
        return file;
    }

    static HazelcastInstance getOrCreate(Config hazelcast) {
        String name = hazelcast.getInstanceName();
        if (name == null || name.isBlank()) {
            throw new IllegalArgumentException(
                    "getOrCreateHazelcastInstance needs a configuration with an instance name");
        }
        synchronized (LOCK_BY_NAME.computeIfAbsent(name, first -> new Object())) {
            HazelcastInstance running = Hazelcast.getHazelcastInstanceByName(name);
            if (running == null) {
                return Throughline.newHazelcastInstance(hazelcast);
            }
            if (Throughline.of(running).isEmpty()) {
                throw new StartRefusedException(
                        "the member '" + name + "' is already running without Throughline, so its maps are not"
                                + " stored. Make this call before the code or library that starts that member");
            }
            return running;
        }
    }

    static void fit(Config hazelcast, GridConfig grid) {
        List<String> changes = ApplicationSettings.complete(hazelcast, grid);
        if (!changes.isEmpty()) {
            log.info("Throughline changes these Hazelcast settings:\n  {}", String.join("\n  ", changes));
        }
        ApplicationSettings.warnings(hazelcast).forEach(warning -> log.warn("{}", warning));
    }

    /** Applications use their maps at once. The wait has an end, because a deployment may start the next instance only after this one. */
    static void awaitMajority(Throughline member) {
        if (member.hearsMajority()) {
            return;
        }
        GridConfig grid = member.config();
        String need =
                "Stored maps refuse calls until " + grid.majority() + " instances are running, because " + grid.file()
                        + " has members: " + grid.members() + ". Set members: 1 if one instance should serve alone.";
        log.info("Waiting for other members. {}", need);
        Deadline end = Deadline.after(grid.connections().startTimeout());
        try {
            while (!member.hearsMajority() && !end.hasPassed()) {
                Thread.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!member.hearsMajority()) {
            log.warn("{}", need);
        }
    }
}
