package io.throughline.mapstore.internal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What the Spring Boot starter needs of a resilient client beyond its maps (docs/internals/write-path.md#spring-caches). Thread-safe. */
public interface CacheStore extends AutoCloseable {

    /** One cache's rows. Keys and values are those that the resilient map takes. */
    interface Rows {

        /**
         * Stores a value unless its key was changed, or its map cleared, after a time. The result tells whether it was stored.
         *
         * @param readNanos a {@link System#nanoTime} from before the value was read
         * @param replaces whether this client must not read an older value afterwards
         */
        CompletableFuture<Boolean> fill(
                Object key, Object value, @Nullable Duration ttl, long readNanos, boolean replaces);

        /** Tells whether {@link #fill} would store a value. The answer is false if the shard cannot be asked. */
        boolean isUnchanged(Object key, long readNanos);

        /** Makes all shards reject the fills that were read before now. It must precede the removal of the rows. */
        void markCleared();

        /**
         * Sends nothing yet.
         *
         * @param key null for all keys
         */
        Intent intend(@Nullable Object key);
    }

    /** An eviction that must take place even if this process dies. It ends with {@link #withdraw} or is carried out. */
    interface Intent {

        /**
         * Returns when a shard has stored the intent. A second call does nothing.
         *
         * @throws io.throughline.mapstore.RefusedException if no shard can. It is then tried again in the background.
         */
        void record();

        /** Says that the eviction has taken place, or is not needed. */
        void withdraw();

        /** Evicts in the background, until that succeeds. */
        void carryOut();

        /** As {@link #carryOut}, but returns only after the first try. It throws nothing. */
        void carryOutNow();
    }

    Rows open(String map);

    @Override
    void close();
}
