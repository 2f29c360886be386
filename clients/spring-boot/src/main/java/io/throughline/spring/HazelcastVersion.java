package io.throughline.spring;

import com.hazelcast.instance.BuildInfoProvider;

/** Whether the Hazelcast on the class path is the grid's. Boot manages its version, and brings an older one up to 4.0. */
final class HazelcastVersion {

    private static final String NEEDED = "5.7";

    private HazelcastVersion() {}

    static void check() {
        check(BuildInfoProvider.getBuildInfo().getVersion());
    }

    static void check(String version) {
        if (!version.startsWith(NEEDED + ".")) {
            throw new WrongHazelcastException(version, NEEDED);
        }
    }
}
