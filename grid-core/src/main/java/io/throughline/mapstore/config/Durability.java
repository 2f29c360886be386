package io.throughline.mapstore.config;

import java.util.Locale;

/** Who keeps a second copy of a shard's data. In every case a commit is flushed to disk before a write is acknowledged. */
public enum Durability {
    /** PostgreSQL's own synchronous standbys keep it, and every write checks that they did. */
    STANDBYS("a primary and a standby have it on their disks"),
    /** A managed service replicates the storage below PostgreSQL, where Throughline cannot see it. */
    PROVIDER("PostgreSQL has flushed it, and the provider keeps the copies, which Throughline cannot check"),
    /** Nobody does. */
    SINGLE("it is on the disk of one server, and it is lost if that disk is lost");

    private final String promise;

    Durability(String promise) {
        this.promise = promise;
    }

    /** Completes the sentence "A write is acknowledged when …" or "An acknowledged write is safe: …", without a full stop. */
    public String promise() {
        return promise;
    }

    /** The value of {@code durability} in throughline.yaml. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
