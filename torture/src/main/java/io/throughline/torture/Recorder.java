package io.throughline.torture;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.torture.check.Wording;
import io.throughline.torture.clients.Answer;
import io.throughline.torture.clients.SqlClient;
import io.throughline.torture.clients.TortureClient;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Failure;
import io.throughline.torture.history.Operation;
import io.throughline.torture.workload.KeyGroups;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the history down. Thread-safe. */
final class Recorder {

    private static final Pattern PARTITION = Pattern.compile("\\(partition (\\d+)");

    private final List<Failure> resilientFailures = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final BitSet direct = new BitSet();
    private final Map<String, Integer> failures = new TreeMap<>();
    private final Map<String, String> firstErrors = new TreeMap<>();
    private final Map<ClientKind, String> firstDenials = new EnumMap<>(ClientKind.class);

    /** Returns one operation for each key of the call. */
    synchronized List<Operation> record(TortureClient client, Call call, Answer answer) {
        int first = operations.size();
        answer.actions()
                .forEach((key, action) -> operations.add(new Operation(
                        operations.size(),
                        client.number(),
                        client.kind(),
                        call,
                        key.intern(), // a long run has millions of operations
                        action,
                        answer.invoked(),
                        answer.completed(),
                        outcomeOf(key, client.kind(), call, answer))));
        List<Operation> recorded = List.copyOf(operations.subList(first, operations.size()));
        recorded.forEach(operation -> direct.set(operation.id(), answer.isDirect(operation.key())));
        if (answer.outcome() != AnswerKind.OK) {
            noteFailure(recorded, answer.error());
        }
        return recorded;
    }

    /** A stock client sends a {@code putAll} to each partition and throws the first error, which says nothing about the other partitions. */
    private static AnswerKind outcomeOf(String key, ClientKind kind, Call call, Answer answer) {
        boolean split = call == Call.PUT_ALL && (kind == ClientKind.PLAIN || kind == ClientKind.STRATEGY);
        if (!split || answer.outcome() != AnswerKind.REFUSED || answer.actions().size() == 1) {
            return answer.outcomeOf(key);
        }
        int partition = KeyPartition.of(key, KeyGroups.PARTITIONS);
        Matcher named = PARTITION.matcher(answer.error());
        boolean refused = named.find()
                ? Integer.parseInt(named.group(1)) == partition
                : answer.actions().keySet().stream()
                        .allMatch(other -> KeyPartition.of(other, KeyGroups.PARTITIONS) == partition);
        // A partitioning strategy sends a key to another partition than that of its name.
        return refused && kind == ClientKind.PLAIN ? AnswerKind.REFUSED : AnswerKind.UNKNOWN;
    }

    private void noteFailure(List<Operation> call, String error) {
        Operation operation = call.get(0);
        failures.merge(code(error), 1, Integer::sum);
        if (error.contains(ErrorCode.ACCESS_DENIED.name())) {
            firstDenials.putIfAbsent(operation.kind(), "operation " + operation.id() + ": " + error);
        }
        if (call.stream().noneMatch(each -> isExpected(each, error))) {
            List<Operation> failed = call.stream()
                    .filter(each -> each.outcome() != AnswerKind.OK)
                    .toList();
            if (operation.kind().isResilientMap()) {
                resilientFailures.add(new Failure(failed.isEmpty() ? call : failed, error));
            }
            firstErrors.computeIfAbsent(
                    code(error),
                    code -> "operation %d on key %s (%s): %s"
                            .formatted(operation.id(), operation.key(), Wording.of(operation), error));
        }
    }

    private static boolean isExpected(Operation operation, String error) {

        if (operation.action() instanceof Action.Put put && put.violatesConstraint()) {
            if (operation.call().commits()
                    && operation.outcome() != AnswerKind.REFUSED
                    && !error.contains("has moved lately")) {
                return false; // A commit must say that this key is not stored.
            }
            // The outcome is unknown if the partition has just moved, or if an earlier try got no answer.
            return error.contains("DATABASE_REFUSED");
        }
        // Locks do not keep a resilient client's direct write out, so a key that a holder has read can change.
        if (operation.call().locks()
                && operation.action() instanceof Action.Swap
                && error.contains(ErrorCode.ROW_CHANGED.name())) {
            return true;
        }
        return error.equals(SqlClient.NO_ROW)
                || (operation.kind() == ClientKind.STRATEGY && error.startsWith("REFUSED "));
    }

    /** The first failure of each kind, without those that invalid puts, a partitioning strategy or a destroy explain. */
    synchronized List<String> firstErrors() {
        return List.copyOf(firstErrors.values());
    }

    /**
     * The first denial of each kind of client. No fault excuses one.
     *
     * @param counted how many the members have counted
     */
    synchronized List<String> denials(long counted) {
        List<String> denials = new ArrayList<>(firstDenials.values());
        if (counted > 0) {
            denials.add(counted + " requests, which the members' logs name");
        }
        return denials;
    }

    synchronized List<Failure> resilientFailures() {
        return List.copyOf(resilientFailures);
    }

    static String code(String error) {
        int colon = error.indexOf(':');
        return colon < 0 ? error : error.substring(0, colon);
    }

    synchronized int count() {
        return operations.size();
    }

    /** In the order in which they completed. */
    synchronized List<Operation> operations() {
        return List.copyOf(operations);
    }

    /** Operations that were done by the shard itself, or may have been. */
    synchronized BitSet direct() {
        return (BitSet) direct.clone();
    }

    /** How often each error was told. */
    synchronized Map<String, Integer> failures() {
        return Map.copyOf(failures);
    }
}
