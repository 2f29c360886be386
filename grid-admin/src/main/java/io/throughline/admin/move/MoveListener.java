package io.throughline.admin.move;

import io.throughline.mapstore.internal.MoveState;

/** Follows a mover, on the mover's thread. An exception ends the mover and leaves the move unfinished. */
public interface MoveListener {

    /** Called when a phase begins, and after each of its steps. The rows count from 0 in each phase, up to about those of the move. */
    default void progress(Move move, MoveState.Phase phase, long rowsDone) {}

    /** Says why the mover waits, or tries again. */
    default void waiting(String reason) {}

    default void finished(MoveResult result) {}
}
