package io.throughline.torture.clients;

import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Request;
import java.util.Optional;

/** Puts times and outcomes to calls. A failure is refused only where the grid says so of the whole call, else unknown. */
record TimedCalls(GridCalls calls, RunClock clock) {

    Answer perform(Request request) {
        long invoked = clock.now();
        try {
            GridCalls.Done done = calls.call(request);
            return new Answer(done.actions(), invoked, clock.now(), AnswerKind.OK, done.direct(), "");
        } catch (RuntimeException e) {
            long completed = clock.now();
            Optional<CodedMessage> coded = CodedMessage.of(e);
            boolean refused = XaTransaction.isRollback(e)
                    || (request.call().isRefusedAsWhole()
                            && coded.filter(CodedMessage::refused).isPresent());
            return new Answer(
                    request.actions(),
                    invoked,
                    completed,
                    refused ? AnswerKind.REFUSED : AnswerKind.UNKNOWN,
                    calls.mayGoDirectly(),
                    coded.map(message -> message.outcome() + ": " + message.story())
                            .orElseGet(() -> "UNKNOWN " + e.getClass().getSimpleName() + ": " + e.getMessage()));
        }
    }
}
