package io.throughline.torture.workload;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What a script works with. A script makes a fixed sequence of calls on keys of its own, for situations that random turns would hardly ever
 * reach. Its calls are recorded and checked like all others. Thread-safe.
 */
public interface Stage {

    /** Returns a stock client without a Near Cache. Its calls run on the caller's thread, which therefore owns the locks that they take. */
    Hands stock();

    /** Returns the resilient clients that run now, in Java and in Python. */
    List<Hands> resilient();

    /** Starts a stock client that knows only this address. It reaches all other members directly, and this one too when it reconnects. */
    Guest newStock(String address);

    /** Starts a resilient client that reads its shards' hosts from this file. Every second one is in Python, if the run has such a client. */
    Guest newResilient(Path throughlineYaml);

    /** Returns a text that it has never returned before, which can be a value or a part of a key's name. */
    String fresh();

    /** Waits for this time, and returns false if the run ends first. */
    boolean pause(Duration time);

    /** Runs a script on a new thread. The run waits for it at its end, and fails if it throws. */
    void play(String name, Runnable script);
}
