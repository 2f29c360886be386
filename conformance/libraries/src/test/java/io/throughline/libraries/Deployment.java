package io.throughline.libraries;

import com.hazelcast.core.HazelcastInstance;
import java.io.IOException;
import java.nio.file.Path;

/** One way in which an application gets its Hazelcast instance. */
interface Deployment {

    Path MAP_SETTINGS = Path.of("src/test/resources/maps.yaml").toAbsolutePath();

    /** Starts the cluster, and returns the application's client or member. */
    HazelcastInstance start() throws IOException;

    /** Ends the client, and the members without a handover. */
    void stop();
}
