package io.throughline.member.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.internal.RoutesSource;
import java.util.function.Function;

/** The version of the routes, and the unfinished move. Its figures are 0 while there is none. */
public record MoveMeters(RoutesSource routes) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("throughline.routes.version", routes::version)
                .description("the version of the assignment of partitions to shards; 0 until shards enable")
                .register(registry);
        gauge(
                registry,
                "throughline.move.partitions",
                "partitions that are moving between shards",
                move -> move.partitions().size());
        gauge(
                registry,
                "throughline.move.rows.done",
                "rows that the move's current phase has handled",
                MoveState::rowsDone);
        gauge(
                registry,
                "throughline.move.rows.expected",
                "rows that the move is expected to have",
                MoveState::rowsExpected);
        gauge(
                registry,
                "throughline.move.silence.seconds",
                "time since the last heartbeat of the command that runs the move",
                move -> move.silence().toSeconds());
    }

    private void gauge(MeterRegistry registry, String name, String what, Function<MoveState, Number> value) {
        Gauge.builder(name, () -> routes.move().map(value).orElse(0))
                .description(what)
                .register(registry);
    }
}
