package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.ClientMessage.Frame;
import com.hazelcast.internal.serialization.Data;
import io.throughline.mapstore.internal.EvictionOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A resilient client's request that one member drop its copies of several keys. It never deletes a row. The answer has one frame, with one
 * byte for each key. An empty frame follows if the map has listeners. Clients and members of different releases exchange both, so another form needs another {@link #TYPE} and
 * {@link #ATTRIBUTE}. {@code clients/vectors/evictions.json} has examples for the clients of all languages.
 */
public record EvictionMessage(String map, List<Data> keys) {

    /** Hazelcast's protocol has no service 0x74. */
    public static final int TYPE = 0x740200;

    /** Only a member with this attribute knows the message. */
    public static final String ATTRIBUTE = "throughline.member-evictions";

    /** More keys would hold up a partition thread. */
    public static final int MOST_KEYS = 1024;

    /** The place of an outcome is its byte in the answer. */
    private static final List<EvictionOutcome> BYTES =
            List.of(EvictionOutcome.FAILED, EvictionOutcome.DONE, EvictionOutcome.WAITING);

    public EvictionMessage {
        if (keys.isEmpty() || keys.size() > MOST_KEYS) {
            throw new IllegalArgumentException(
                    "an eviction message needs 1 to " + MOST_KEYS + " keys, but has " + keys.size());
        }
    }

    public ClientMessage encode() {
        return OwnMessages.request(TYPE, "Throughline.Evict", OwnMessages.REQUEST_HEADER, map, keys);
    }

    /** @throws RuntimeException if the message is malformed */
    public static EvictionMessage decode(ClientMessage message) {
        return new EvictionMessage(OwnMessages.mapOf(message), OwnMessages.keysOf(message));
    }

    /** @param outcomes have {@code DONE} in place of {@code HEARD} */
    public static ClientMessage encodeAnswer(List<EvictionOutcome> outcomes, boolean heard) {
        byte[] bytes = new byte[outcomes.size()];
        for (int index = 0; index < bytes.length; index++) {
            bytes[index] = (byte) BYTES.indexOf(outcomes.get(index));
        }
        ClientMessage answer = OwnMessages.answerTo(TYPE).add(new Frame(bytes));
        return heard ? answer.add(new Frame(new byte[0])) : answer;
    }

    /** @throws RuntimeException if the answer is malformed */
    public List<EvictionOutcome> decodeAnswer(ClientMessage answer) {
        byte[] bytes = answer.getStartFrame().next.content;
        if (bytes.length != keys.size()) {
            throw new IllegalArgumentException(
                    "the answer to an eviction of " + keys.size() + " keys has " + bytes.length + " outcomes");
        }
        List<EvictionOutcome> outcomes = new ArrayList<>(bytes.length);
        for (byte outcome : bytes) {
            outcomes.add(outcome >= 0 && outcome < BYTES.size() ? BYTES.get(outcome) : EvictionOutcome.FAILED);
        }
        if (answer.getStartFrame().next.next != null) {
            Collections.replaceAll(outcomes, EvictionOutcome.DONE, EvictionOutcome.HEARD);
        }
        return outcomes;
    }
}
