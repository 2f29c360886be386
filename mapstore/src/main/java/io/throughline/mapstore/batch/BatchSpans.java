package io.throughline.mapstore.batch;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.throughline.mapstore.row.RowOperation;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Traces of committed writes, for whatever OpenTelemetry the process has; without one, nothing. Each write has a span with its wait for
 * a batch and its commit, and the batch one that links to them. All are made after the commit, when their times are known, so that writes
 * carry none about. They have no parents: Hazelcast doesn't pass on which trace an operation belongs to.
 */
final class BatchSpans {

    private static final Logger log = LoggerFactory.getLogger(BatchSpans.class);

    private final String shard;

    BatchSpans(String shard) {
        this.shard = shard;
    }

    /**
     * What the process's OpenTelemetry throws, a processor of the application's for one, must not keep the writes from their answers.
     *
     * @param nanos how long the commit took, which has just ended
     */
    void committed(List<PendingWrite> rows, long nanos) {
        if (!GlobalOpenTelemetry.isSet()) {
            return;
        }
        try {
            trace(rows, nanos);
        } catch (RuntimeException | LinkageError fault) {
            log.debug("a batch is not traced", fault);
        }
    }

    private void trace(List<PendingWrite> rows, long nanos) {
        Tracer tracer = GlobalOpenTelemetry.getOrNoop().getTracer("io.throughline");
        Instant committed = Instant.now();
        Instant sent = committed.minusNanos(nanos);
        SpanBuilder batch = root(tracer, "batch", sent)
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute("throughline.rows", (long) rows.size());
        List<Span> writes = rows.stream()
                .map(row -> write(tracer, row, committed.minusNanos(row.ageNanos()), sent))
                .toList();
        writes.forEach(write -> batch.addLink(write.getSpanContext()));
        Span sentTogether = batch.startSpan();
        for (Span write : writes) {
            tracer.spanBuilder("commit")
                    .setParent(Context.root().with(write))
                    .setStartTimestamp(sent)
                    .addLink(sentTogether.getSpanContext())
                    .startSpan()
                    .end(committed);
            write.end(committed);
        }
        sentTogether.end(committed);
    }

    private Span write(Tracer tracer, PendingWrite row, Instant begun, Instant sent) {
        RowOperation operation = row.operation();
        Span write = root(tracer, operation.verb().name().toLowerCase(Locale.ROOT) + " " + operation.map(), begun)
                .setAttribute("throughline.partition", (long) operation.partition())
                .startSpan();
        tracer.spanBuilder("queue")
                .setParent(Context.root().with(write))
                .setStartTimestamp(begun)
                .startSpan()
                .end(sent);
        return write;
    }

    private SpanBuilder root(Tracer tracer, String name, Instant begun) {
        return tracer.spanBuilder(name).setNoParent().setStartTimestamp(begun).setAttribute("throughline.shard", shard);
    }
}
