package io.throughline.mapstore.attempt;

/** The deadlines that a row would have accepted at the moment at which it took an attempt. Both ends are included. */
public record TimelyDeadlines(long earliest, long latest) {

    public AttemptOutcome judge(Attempt attempt) {
        if (attempt.deadline() < earliest) {
            return AttemptOutcome.OVERTAKEN;
        }
        return attempt.deadline() > latest ? AttemptOutcome.AHEAD : AttemptOutcome.APPLIED;
    }
}
