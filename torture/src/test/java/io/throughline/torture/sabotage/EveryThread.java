package io.throughline.torture.sabotage;

/** Takes the place of {@code HazelcastRuntime}, so that the store takes every write for one of a backup. */
public final class EveryThread {

    private EveryThread() {}

    public static boolean isRunningOnPartitionThread() {
        return true;
    }
}
