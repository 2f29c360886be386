package io.throughline.torture.clients;

import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Request;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Puts times and outcomes to calls. A failure is refused only where the grid says so, else unknown. */
record TimedCalls(GridCalls calls, RunClock clock) {

    Answer perform(Request request) {
        return answer(request, clock.now(), () -> calls.call(request));
    }

    List<Answer> pipeline(List<Request> burst) {
        long invoked = clock.now();
        List<Supplier<GridCalls.Done>> sent = burst.stream().map(this::send).toList();
        return IntStream.range(0, burst.size())
                .mapToObj(index -> answer(burst.get(index), invoked, sent.get(index)))
                .toList();
    }

    private Supplier<GridCalls.Done> send(Request request) {
        try {
            return calls.send(request);
        } catch (RuntimeException e) {
            return () -> {
                throw e;
            };
        }
    }

    private Answer answer(Request request, long invoked, Supplier<GridCalls.Done> result) {
        try {
            GridCalls.Done done = result.get();
            return new Answer(
                    done.actions(),
                    invoked,
                    clock.now(),
                    AnswerKind.OK,
                    done.direct(),
                    "",
                    Map.of(),
                    done.servedByMembers());
        } catch (RuntimeException e) {
            long completed = clock.now();
            Optional<CodedMessage> coded = request.call().usesCpSubsystem() && !CounterAndLockCalls.isRefusal(e)
                    ? Optional.empty()
                    : CodedMessage.of(e);
            boolean refused = XaTransaction.isRollback(e)
                    || coded.filter(CodedMessage::refused).isPresent();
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
