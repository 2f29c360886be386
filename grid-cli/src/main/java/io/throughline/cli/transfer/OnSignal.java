package io.throughline.cli.transfer;

/** What is still done if Ctrl-C or another signal ends the process before this is forgotten. */
public final class OnSignal {

    private final Thread last;

    public OnSignal(Runnable last) {
        this.last = new Thread(last, "on-signal");
        Runtime.getRuntime().addShutdownHook(this.last);
    }

    /** Doesn't return where the process is ending already: what was done for that is not to be undone. */
    public void forget() {
        try {
            Runtime.getRuntime().removeShutdownHook(last);
        } catch (IllegalStateException ending) {
            waitForTheEnd();
        }
    }

    private static void waitForTheEnd() {
        try {
            Thread.currentThread().join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
