package io.throughline.admin.setup;

import static java.util.stream.Collectors.joining;

import java.util.List;

/** Says why servers cannot be a shard, in the same words when they are set up and when they are inspected. */
public final class UnfitServers {

    public static final int OLDEST_VERSION = 15;

    private UnfitServers() {}

    public static String tooOld(int version) {
        return "is PostgreSQL " + version + "; upgrade it to " + OLDEST_VERSION + " or newer";
    }

    public static String severalPrimaries(List<?> hosts) {
        return hosts.stream().map(Object::toString).collect(joining(" and ")) + " are primaries, each for itself. ";
    }
}
