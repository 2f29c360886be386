package io.throughline.libraries;

/** An application's use of one library. The application restarts with its cluster, so {@link #afterRestart} runs on a new object. */
interface Library {

    void firstUse() throws Exception;

    /** By now, a grid has dropped all its copies from memory. */
    void afterIdleSeconds() throws Exception;

    /** @param stored whether the cluster's maps have survived */
    void afterRestart(boolean stored) throws Exception;

    default void stop() throws Exception {}
}
