package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.instance.BuildInfoProvider;
import io.throughline.mapstore.PatchStatus;
import io.throughline.mapstore.PatchStatus.Kind;
import io.throughline.mapstore.PatchStatus.State;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.Patch;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/**
 * Records and logs what has become of each {@link Patch} on one member. Every patch counts as missing until it has been installed, so
 * none can be left out in silence. Thread-safe.
 */
public final class PatchStates {

    public static final String SERVICE_NAME = "throughline:patch-states";

    /** Changes a member. It throws one of the listed exceptions, or a {@link LinkageError}, if this Hazelcast has other internals. */
    @FunctionalInterface
    public interface Installer {
        void install() throws ReflectiveOperationException;
    }

    private static final Logger log = LoggerFactory.getLogger(PatchStates.class);

    private final Map<Patch, PatchStatus> statuses = new EnumMap<>(Patch.class);

    /** The patches that are missing because of this build of Hazelcast, and not because of how the member was set up. */
    private final Set<Patch> unfit = EnumSet.noneOf(Patch.class);

    private final Set<Patch> required = EnumSet.copyOf(Patch.of(Kind.CORRECTION));

    private boolean logged;

    public PatchStates(Set<Patch> switchedOff) {
        for (Patch patch : Patch.values()) {
            if (switchedOff.contains(patch)) {
                set(patch, State.SWITCHED_OFF, "speed-ups in throughline.yaml switches it off");
            } else if (patch.isLackedByStockMembers()) {
                set(patch, State.MISSING, "this member was not started by grid-member or Throughline.join");
            } else {
                set(patch, State.MISSING, "it has not been installed");
            }
        }
    }

    /**
     * Runs the installer of some patches, unless all of them are switched off. If only some are switched off, the installer has to
     * leave those out ({@link #isSwitchedOff}). A patch with several installers is missing if one fails.
     *
     * @return whether the installer ran and succeeded
     */
    public boolean install(Installer installer, Patch... patches) {
        Patch[] wanted =
                Arrays.stream(patches).filter(patch -> !isSwitchedOff(patch)).toArray(Patch[]::new);
        if (wanted.length == 0) {
            return false;
        }
        try {
            installer.install();
            mark(State.ACTIVE, "", Arrays.stream(wanted).filter(this::fits).toArray(Patch[]::new));
            return true;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError failure) {
            failed(failure, wanted);
            return false;
        }
    }

    private synchronized boolean fits(Patch patch) {
        return !unfit.contains(patch);
    }

    /** Records that patches do not fit this Hazelcast. A few find that out only when they are first used. */
    public synchronized void failed(Throwable failure, Patch... patches) {
        List<Patch> lost = Arrays.stream(patches)
                .filter(patch -> status(patch).state() == State.ACTIVE)
                .toList();
        mark(State.MISSING, "this Hazelcast differs from 5.7.0 (" + failure + ")", patches);
        unfit.addAll(List.of(patches));
        if (logged) {
            logMissing(lost.stream().map(this::status).toList());
        }
    }

    /** If one of the needed patches is missing, the patch is missing for the same reason. */
    public synchronized void missingWithout(Patch patch, Patch... needed) {
        for (Patch other : needed) {
            if (status(other).state() == State.MISSING) {
                mark(State.MISSING, status(other).reason(), patch);
                return;
            }
        }
    }

    /** Has {@link #requireCorrections} treat a feature as a correction, because answers would be wrong without it. */
    public synchronized void require(Patch feature) {
        required.add(feature);
    }

    /** Refuses a build of Hazelcast that a correction does not fit. Its version is not asked, because a changed jar may give any. */
    public synchronized void requireCorrections() {
        Map<String, String> lacking =
                byReason(unfit.stream().filter(required::contains).map(this::status));
        if (lacking.isEmpty()) {
            return;
        }
        StringBuilder message = new StringBuilder(
                "this member does not start, because patches that it needs do not fit its build of Hazelcast "
                        + BuildInfoProvider.getBuildInfo().getVersion() + ".");
        lacking.forEach((reason, lines) -> message.append("\nThese are missing, because " + reason + ":" + lines));
        throw new StartRefusedException(
                message + "\nUse the open-source hazelcast-5.7.0.jar (docs/reference/patches.md)");
    }

    /** A patch that is switched off stays so. */
    public synchronized void mark(State state, String reason, Patch... patches) {
        Arrays.stream(patches).filter(patch -> !isSwitchedOff(patch)).forEach(patch -> set(patch, state, reason));
    }

    private synchronized void set(Patch patch, State state, String reason) {
        statuses.put(
                patch, new PatchStatus(patch.key(), patch.kind(), state, reason, patch.purpose(), patch.withoutIt()));
    }

    public boolean isSwitchedOff(Patch patch) {
        return status(patch).state() == State.SWITCHED_OFF;
    }

    public synchronized PatchStatus status(Patch patch) {
        return Objects.requireNonNull(statuses.get(patch));
    }

    /** In the order of the list. */
    public synchronized List<PatchStatus> all() {
        return List.copyOf(statuses.values());
    }

    /** Writes the start log. A patch that fails after this is logged when it fails. */
    public synchronized void logAll() {
        logged = true;
        log.info(
                "Active patches of Hazelcast (docs/reference/patches.md). Corrections: {}. Speed-ups: {}. Features: {}.",
                names(Kind.CORRECTION, State.ACTIVE),
                names(Kind.SPEED_UP, State.ACTIVE),
                names(Kind.FEATURE, State.ACTIVE));
        if (all().stream().anyMatch(status -> status.state() == State.SWITCHED_OFF)) {
            log.info("Speed-ups that are switched off: {}.", names(Kind.SPEED_UP, State.SWITCHED_OFF));
        }
        logMissing(all());
    }

    private String names(Kind kind, State state) {
        List<String> names = all().stream()
                .filter(status -> status.kind() == kind && status.state() == state)
                .map(PatchStatus::name)
                .toList();
        return names.isEmpty() ? "none" : String.join(", ", names);
    }

    private static void logMissing(List<PatchStatus> statuses) {
        missingByReason(statuses, true)
                .forEach((reason, lines) ->
                        logBrokenPromise("A promise is broken: these corrections of Hazelcast are missing, because "
                                + reason + ". The member serves all the same." + lines));
        missingByReason(statuses, false)
                .forEach((reason, lines) ->
                        log.warn("These speed-ups and features are missing, because {}.{}", reason, lines));
    }

    /** A stock member may have no binding for SLF4J, which then drops every message. The JDK's own logging takes this one instead. */
    private static void logBrokenPromise(String message) {
        if (log instanceof NOPLogger) {
            System.getLogger(PatchStates.class.getName()).log(System.Logger.Level.ERROR, message);
        } else {
            log.error("{}", message);
        }
    }

    private static Map<String, String> missingByReason(List<PatchStatus> statuses, boolean corrections) {
        return byReason(statuses.stream()
                .filter(status -> status.state() == State.MISSING && status.breaksPromise() == corrections));
    }

    private static Map<String, String> byReason(Stream<PatchStatus> missing) {
        return missing.collect(Collectors.groupingBy(
                PatchStatus::reason,
                LinkedHashMap::new,
                Collectors.mapping(
                        status -> "\n  " + status.name() + ": " + status.withoutIt(), Collectors.joining())));
    }
}
