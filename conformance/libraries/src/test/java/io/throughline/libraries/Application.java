package io.throughline.libraries;

import com.hazelcast.core.HazelcastInstance;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An application that uses several libraries through one Hazelcast instance. Not thread-safe. */
final class Application {

    interface LibraryFactory {
        Library open(HazelcastInstance hazelcast, Site site) throws Exception;
    }

    private final Site site;
    private final Deployment deployment;
    private final Map<LibraryFactory, Library> opened = new HashMap<>();
    private @Nullable HazelcastInstance hazelcast;

    Application(Site site, Deployment deployment) {
        this.site = site;
        this.deployment = deployment;
    }

    void start() throws IOException {
        hazelcast = deployment.start();
    }

    /** Opens a library at its first use after a start, so that its failure is not that of the others. */
    Library library(LibraryFactory factory) throws Exception {
        Library library = opened.get(factory);
        if (library == null) {
            library = factory.open(Objects.requireNonNull(hazelcast, "the cluster has not started"), site);
            opened.put(factory, library);
        }
        return library;
    }

    void stop() throws Exception {
        try {
            for (Library library : opened.values()) {
                library.stop();
            }
        } finally {
            opened.clear();
            hazelcast = null;
            deployment.stop();
        }
    }

    @Override
    public String toString() {
        return site.name();
    }
}
