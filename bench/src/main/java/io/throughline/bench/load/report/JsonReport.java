package io.throughline.bench.load.report;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.bench.load.generator.LatencySummary;
import io.throughline.bench.load.proof.NodeResult;
import io.throughline.bench.load.proof.ShardResult;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A report for scripts. Times are in milliseconds where their name ends so. Stateless. */
public final class JsonReport {

    private JsonReport() {}

    public static ObjectNode of(LoadReport report) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("map", report.map())
                .put("keyPrefix", report.keyPrefix())
                .put("firstKey", report.firstKey())
                .put("keys", report.dataset().keys())
                .put("valueBytes", report.dataset().valueBytes())
                .put("warmUpSeconds", report.warmUpSeconds())
                .put("seed", report.dataset().seed())
                .put("stoppedEarly", report.stoppedEarly())
                .put("hotPutsDisplaced", report.displaced());
        if (report.load().puts().direct() != null) {
            root.put("memberTimeouts", report.timeouts());
        }
        root.set("load", step(report.load()));
        report.search().forEach(step -> root.withArray("search").add(step(step)));
        report.memory().share().ifPresent(share -> root.put("getsFromMemory", share));
        report.memory().loaded().ifPresent(loaded -> root.put("keysLoaded", (long) loaded));
        root.set("proof", proof(report.proof()));
        return root;
    }

    private static ObjectNode step(StepResult step) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("putsPerSecond", step.asked().putsPerSecond())
                .put("getsPerSecond", step.asked().getsPerSecond())
                .put("seconds", step.seconds())
                .put("held", step.verdict().held())
                .put("why", step.verdict().why());
        node.set("puts", stream(step.puts()));
        node.set("gets", stream(step.gets()));
        if (step.freeze() != null) {
            node.set("freeze", freeze(step.freeze()));
        }
        return node;
    }

    private static ObjectNode freeze(FreezeResult freeze) {
        ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("member", freeze.member())
                .put("endedAfterSeconds", freeze.endedAfterSeconds())
                .put("restarted", freeze.restarted())
                .put("slowestMillis", freeze.slowestMillis());
        for (FreezeResult.Part part : freeze.parts()) {
            ObjectNode phase = node.putObject(part.name()).put("seconds", part.seconds());
            phase.set("puts", calls(part.puts()));
            phase.set("gets", calls(part.gets()));
        }
        return node;
    }

    private static ObjectNode calls(FreezeResult.Calls calls) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("achievedPerSecond", calls.achieved())
                .put("succeeded", calls.latency().count())
                .put("failed", calls.failed())
                .put("slowestFailureMillis", calls.slowestFailureMillis());
        addLatency(node, calls.latency());
        addDirect(node, calls.direct());
        return node;
    }

    private static void addLatency(ObjectNode node, LatencySummary latency) {
        node.put("p50Millis", latency.p50())
                .put("p99Millis", latency.p99())
                .put("p999Millis", latency.p999())
                .put("maxMillis", latency.max());
    }

    private static void addDirect(ObjectNode node, @Nullable DirectShare direct) {
        if (direct != null) {
            node.put("direct", direct.direct()).put("directShare", direct.share());
        }
    }

    private static ObjectNode stream(StreamResult stream) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("offeredPerSecond", stream.offered())
                .put("achievedPerSecond", stream.achieved())
                .put("succeeded", stream.succeeded())
                .put("failed", stream.failed())
                .put("unanswered", stream.unanswered())
                .put("neverStarted", stream.neverStarted());
        addLatency(node, stream.latency());
        addDirect(node, stream.direct());
        node.put("slowestSecond", stream.slowestSecond().number())
                .put("slowestSecondP99Millis", stream.slowestSecond().p99());
        stream.failures().forEach((code, count) -> node.withObject("/failures").put(code, count.count()));
        return node;
    }

    private static ObjectNode proof(ProofResult proof) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("conclusion", proof.conclusion().name().toLowerCase(Locale.ROOT))
                .put("seconds", proof.seconds())
                .put("acknowledgedPuts", proof.acknowledgedPuts())
                .put("acknowledgedKeys", proof.acknowledgedKeys())
                .put("readsChecked", proof.readsChecked())
                .put("readsWrong", proof.readsWrong());
        proof.firstWrongReads()
                .forEach(read -> node.withArray("firstWrongReads").add(read.toString()));
        if (!proof.obstacle().isEmpty()) {
            node.put("obstacle", proof.obstacle());
        }
        proof.shards().forEach(shard -> node.withArray("shards").add(shard(shard)));
        return node;
    }

    private static ObjectNode shard(ShardResult shard) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("shard", shard.shard());
        for (NodeResult compared : shard.nodes()) {
            ObjectNode entry = node.withArray("nodes").addObject();
            entry.put("address", compared.node())
                    .put("role", compared.primary() ? "primary" : "standby")
                    .put("rows", compared.rows())
                    .put("wrong", compared.wrongRows());
            compared.first().forEach(finding -> entry.withArray("first").add(finding.toString()));
        }
        shard.notCompared()
                .forEach((address, reason) -> node.withObject("/notCompared").put(address, reason));
        return node;
    }
}
