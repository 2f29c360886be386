package io.throughline.mapstore.settings;

import com.hazelcast.instance.BuildInfoProvider;
import io.throughline.mapstore.StartRefusedException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the code can run on the Hazelcast that is on the class path. Another dependency often brings an older version, and the
 * JVM would notice a missing method only when an operation first calls it.
 */
public final class HazelcastBuild {

    private static final String MADE_FOR = "5.7";

    /** Versions before 5.4 lack so much that a list of it would help nobody. */
    private static final int OLDEST_MINOR = 4;

    private static final int MISMATCHES_NAMED = 3;

    private static final Pattern VERSION = Pattern.compile("(\\d+)\\.(\\d+).*");

    private static final Logger log = LoggerFactory.getLogger(HazelcastBuild.class);

    private HazelcastBuild() {}

    /** @throws StartRefusedException if it lacks what is called, or is Hazelcast Enterprise */
    public static void check() {
        if (BuildInfoProvider.getBuildInfo().isEnterprise()) {
            throw new StartRefusedException(
                    refusal("is an Enterprise build, on which the corrections cannot be installed"));
        }
        String version = version();
        Matcher parts = VERSION.matcher(version);
        if (parts.matches() && isTooOld(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)))) {
            throw new StartRefusedException(refusal("is too old"));
        }
        HazelcastLinks.read()
                .ifPresentOrElse(
                        HazelcastBuild::check,
                        () -> log.warn(
                                "{} is not on the class path, so Throughline cannot check that Hazelcast {} has all that it uses",
                                HazelcastLinks.RESOURCE,
                                version));
        if (!version.startsWith(MADE_FOR + ".")) {
            log.warn("Throughline is made for Hazelcast {}; this is {}", MADE_FOR, version);
        }
    }

    private static boolean isTooOld(int major, int minor) {
        return major < 5 || (major == 5 && minor < OLDEST_MINOR);
    }

    private static void check(HazelcastLinks links) {
        // The compiler has checked this very version.
        if (links.compiledAgainst().equals(version())) {
            return;
        }
        List<String> mismatches = links.mismatches();
        if (!mismatches.isEmpty()) {
            int named = Math.min(mismatches.size(), MISMATCHES_NAMED);
            throw new StartRefusedException(refusal("does not fit (" + String.join("; ", mismatches.subList(0, named))
                    + (named < mismatches.size() ? "; and " + (mismatches.size() - named) + " more)" : ")")));
        }
    }

    /** @throws StartRefusedException if it is Hazelcast that lacks what the code was compiled against, as a later one may */
    public static void check(LinkageError missing) {
        if (missing.toString().contains("hazelcast")) {
            throw new StartRefusedException(refusal("is built otherwise (" + missing + ")"), missing);
        }
    }

    private static String refusal(String why) {
        return "Hazelcast " + version() + " is on the class path and " + why + ": Throughline needs the open-source "
                + MADE_FOR
                + ". Put hazelcast-" + MADE_FOR
                + ".0.jar there in its place; with Spring Boot, which chooses a version by"
                + " itself, override that version in your build as docs/guides/spring-boot.md shows";
    }

    private static String version() {
        return BuildInfoProvider.getBuildInfo().getVersion();
    }
}
