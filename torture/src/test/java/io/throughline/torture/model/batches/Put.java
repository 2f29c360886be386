package io.throughline.torture.model.batches;

import io.throughline.client.direct.SentCopies;

/**
 * One call of the client that sends batches.
 *
 * @param attempt the deadline of its attempt while that is on its way to the row, and otherwise 0
 * @param stored whether the row has taken it
 * @param covered whether it is not stored, but another write of its key has been stored during the call, so that it can count as written just before that one
 * @param watched whether it began after the trigger was created
 */
record Put(Stage stage, SentCopies copies, long attempt, boolean stored, boolean covered, boolean watched) {

    enum Stage {
        ASKS_THE_CACHE,
        WAITS,
        ACKNOWLEDGED,
        UNKNOWN
    }

    /** Unconditional writes have even ids. */
    static long id(int number) {
        return 2L * (number + 1);
    }

    boolean isOpen() {
        return stage == Stage.ASKS_THE_CACHE || stage == Stage.WAITS;
    }

    Put at(Stage next) {
        Put put = new Put(next, copies, attempt, stored, covered, watched);
        // Nothing reads the rest again, and states that differ only there would multiply.
        return put.isOpen() ? put : new Put(next, SentCopies.NONE, attempt, stored, false, false);
    }

    Put with(SentCopies sent) {
        return new Put(stage, sent, attempt, stored, covered, watched);
    }

    Put withoutAttempt() {
        return new Put(stage, copies, 0, stored, covered, watched);
    }

    Put asStored() {
        return new Put(stage, copies, attempt, true, false, false);
    }

    Put asCovered() {
        return new Put(stage, copies, attempt, stored, isOpen() && !stored, watched);
    }
}
