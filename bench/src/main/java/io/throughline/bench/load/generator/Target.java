package io.throughline.bench.load.generator;

import java.util.concurrent.CompletionStage;

/** The map that is loaded. Thread-safe; neither call waits for its answer. */
public interface Target {

    /** Completes when the put returns, and with what it throws. */
    CompletionStage<Answer> put(String key, String value);

    CompletionStage<Answer> get(String key);

    /** Whether the client can go to the shards itself. */
    default boolean canGoDirect() {
        return false;
    }
}
