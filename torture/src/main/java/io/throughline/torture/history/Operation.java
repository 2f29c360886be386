package io.throughline.torture.history;

/**
 * One operation on one key, as its client saw it.
 *
 * @param id where it stands in the history, from 0
 * @param client number of the client that ran it; a resilient client runs one operation at a time on a key
 * @param kind what kind of client it is, and so what is promised to it
 * @param call the call that carried it; the operations of one call have the same times
 * @param invoked when it began: ns since the run began, on a clock that all processes share
 * @param completed when the client knew its outcome, at least {@code invoked}; of one without an answer, when it was given up
 */
public record Operation(
        int id,
        int client,
        ClientKind kind,
        Call call,
        String key,
        Action action,
        long invoked,
        long completed,
        AnswerKind outcome) {

    public Operation {
        if (completed < invoked) {
            throw new IllegalArgumentException("operation " + id + " completed before it was invoked");
        }
    }

    /** An operation that is a call of its own. */
    public Operation(
            int id,
            int client,
            ClientKind kind,
            String key,
            Action action,
            long invoked,
            long completed,
            AnswerKind outcome) {
        this(id, client, kind, Call.SINGLE, key, action, invoked, completed, outcome);
    }

    /** Whether it got a {@code FencedLock}. */
    public boolean tookLock() {
        return outcome == AnswerKind.OK && action instanceof Action.TryLock tried && tried.fence() != 0;
    }
}
