package io.throughline.torture.clients;

import io.throughline.torture.format.KeyTable;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Request;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Replaces the names in each request with their keys, and the keys in each answer with their names. Thread-safe. */
public record KeyedSeat(Seat seat, KeyTable keys) implements Seat {

    @Override
    public Optional<TortureClient> holder() {
        return seat.holder().map(client -> new KeyedClient(client, keys));
    }

    @Override
    public void close() {
        seat.close();
    }

    private record KeyedClient(TortureClient client, KeyTable keys) implements TortureClient {

        @Override
        public int number() {
            return client.number();
        }

        @Override
        public ClientKind kind() {
            return client.kind();
        }

        @Override
        public Answer perform(Request request) {
            return withNames(client.perform(withKeys(request)));
        }

        @Override
        public List<Answer> pipeline(List<Request> burst) {
            return client.pipeline(burst.stream().map(this::withKeys).toList()).stream()
                    .map(this::withNames)
                    .toList();
        }

        private Request withKeys(Request request) {
            return new Request(request.map(), request.call(), renamed(request.actions(), keys::key));
        }

        private Answer withNames(Answer answer) {
            return new Answer(
                    renamed(answer.actions(), keys::name),
                    answer.invoked(),
                    answer.completed(),
                    answer.outcome(),
                    answer.direct(),
                    answer.error(),
                    renamed(ListedKeys.in(answer.error(), answer.actions()), keys::name),
                    answer.servedByMembers().stream().map(keys::name).collect(Collectors.toSet()));
        }

        private static <T> Map<String, T> renamed(Map<String, T> byKey, UnaryOperator<String> rename) {
            Map<String, T> renamed = new LinkedHashMap<>();
            byKey.forEach((key, value) -> renamed.put(rename.apply(key), value));
            return renamed;
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
