package io.throughline.cli.command.shards;

import io.throughline.admin.move.Move;
import io.throughline.admin.move.MoveListener;
import io.throughline.admin.move.MoveResult;
import io.throughline.cli.command.status.ShownMove;
import io.throughline.cli.terminal.ProgressLine;
import io.throughline.cli.terminal.Sentence;
import io.throughline.mapstore.internal.MoveState;
import java.util.List;

/** Shows how far the moves of a plan have come, and estimates the time that is left. For one thread. */
final class MoveProgress implements MoveListener, AutoCloseable {

    // The rough shares of a move's time that its copy takes. The throttle slows only the copy.
    private static final double COPY = 0.7;
    private static final double THROTTLED_COPY = 0.95;

    private final List<Move> moves;
    private final double copied;
    private final ShardsDialogue dialogue;
    private final TimeLeft timeLeft = new TimeLeft();
    private final ProgressLine line = ProgressLine.onStandardError();
    private int finished;
    private String lastReason = "";

    /** Only says what the mover waits for. */
    MoveProgress(ShardsDialogue dialogue) {
        this(List.of(), false, dialogue);
    }

    MoveProgress(List<Move> moves, boolean throttled, ShardsDialogue dialogue) {
        this.moves = moves;
        this.copied = throttled ? THROTTLED_COPY : COPY;
        this.dialogue = dialogue;
    }

    @Override
    public void progress(Move move, MoveState.Phase phase, long rowsDone) {
        if (finished >= moves.size()) {
            return;
        }
        double share = share(moves, finished, phase, rowsDone, copied);
        line.show(
                share,
                "move " + (finished + 1) + "/" + moves.size() + " " + ShownMove.word(phase)
                        + timeLeft.at(System.nanoTime(), share));
    }

    static double share(List<Move> moves, int current, MoveState.Phase phase, long rowsDone, double copied) {
        double compared = copied + (1 - copied) / 3;
        double ofPhase = Math.min(1, (double) rowsDone / weight(moves.get(current)));
        double ofMove = switch (phase) {
            case CHECKING -> 0;
            case COPYING -> copied * ofPhase;
            case COMPARING -> copied + (compared - copied) * ofPhase;
            case SWITCHING -> compared;
            case CLEANING -> compared + (1 - compared) * ofPhase;
        };
        long before =
                moves.stream().limit(current).mapToLong(MoveProgress::weight).sum();
        return (before + ofMove * weight(moves.get(current)))
                / moves.stream().mapToLong(MoveProgress::weight).sum();
    }

    private static long weight(Move move) {
        return Math.max(1, move.rows());
    }

    @Override
    public void waiting(String reason) {
        if (!reason.equals(lastReason)) {
            lastReason = reason;
            line.end();
            dialogue.screen().sayRaw("Waiting: " + Sentence.of(reason));
        }
    }

    @Override
    public void finished(MoveResult result) {
        finished++;
        line.end();
        dialogue.moved(result);
    }

    @Override
    public void close() {
        line.end();
    }
}
