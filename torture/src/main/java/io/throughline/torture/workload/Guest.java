package io.throughline.torture.workload;

/** A client that one script starts during the run, and ends. Thread-safe. */
public interface Guest extends AutoCloseable {

    Hands hands();

    /** Whether this stock client is logged in to every member that it knows. */
    boolean reachesAllMembers();

    @Override
    void close();
}
