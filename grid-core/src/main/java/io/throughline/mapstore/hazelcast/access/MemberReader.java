package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.clientside.HazelcastClientInstanceImpl;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.connection.ClientConnection;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.spi.impl.ClientInvocation;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.ThreadUtil;
import io.throughline.mapstore.internal.Serialized;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads several keys of a map from their owner with one {@link ReadMessage}. Thread-safe. */
public final class MemberReader {

    public static final int MOST_KEYS = ReadMessage.MOST_KEYS;

    /** @param value null if the key is absent */
    public record Found(@Nullable Serialized value) {}

    private final HazelcastClientInstanceImpl client;
    private final String map;
    private final @Nullable NearCopies near;

    private MemberReader(HazelcastClientInstanceImpl client, String map, @Nullable NearCopies near) {
        this.client = client;
        this.map = map;
        this.near = near;
    }

    /**
     * Returns null for a member, because only clients send such messages.
     *
     * @param near keeps copies of the answers
     */
    public static @Nullable MemberReader of(HazelcastInstance hazelcast, String map, @Nullable NearCopies near) {
        return hazelcast instanceof HazelcastClientProxy proxy ? new MemberReader(proxy.client, map, near) : null;
    }

    /** Returns null while the client knows no owner. */
    public @Nullable UUID ownerOf(int partition) {
        return client.getClientPartitionService().getPartitionOwner(partition);
    }

    /** Tells whether a member knows the message, and this client has a connection of its own to it. */
    public boolean canAsk(UUID owner) {
        Member member = client.getClientClusterService().getMember(owner);
        return member != null
                && member.getAttribute(ReadMessage.ATTRIBUTE) != null
                && client.getConnectionManager().getActiveConnection(owner) != null;
    }

    /** Returns the id by which Hazelcast knows the current thread as the holder of locks. */
    public static long callerId() {
        return ThreadUtil.getThreadId();
    }

    /** Sends a call for another thread, so that the call passes the locks of that thread's transaction. */
    public static <T> T onBehalfOf(long callerId, Supplier<T> call) {
        long own = callerId();
        ThreadUtil.setThreadId(callerId);
        try {
            return call.get();
        } finally {
            ThreadUtil.setThreadId(own);
        }
    }

    /**
     * Returns what was found for each key, or null for a key that needs a get of its own. The future never fails: after an error, all keys
     * need that get.
     *
     * @param patience after this time the member answers with the values that it has
     */
    public CompletableFuture<List<@Nullable Found>> read(UUID owner, List<?> keys, Duration patience) {
        return read(owner, keys, patience, false);
    }

    /** As {@link #read}, but only the keys that are in memory are answered, so that none waits for another's load or write. */
    public CompletableFuture<List<@Nullable Found>> readMemory(UUID owner, List<?> keys, Duration patience) {
        return read(owner, keys, patience, true);
    }

    private CompletableFuture<List<@Nullable Found>> read(
            UUID owner, List<?> keys, Duration patience, boolean memoryOnly) {
        List<Data> serialized = new ArrayList<>(keys.size());
        List<NearCopies.Reservation> copies = new ArrayList<>();
        CompletableFuture<ClientMessage> answer;
        try {
            for (Object key : keys) {
                Data data = client.getSerializationService().toData(key);
                serialized.add(data);
                if (near != null) {
                    copies.add(near.reserve(data));
                }
            }
            answer = send(
                    owner,
                    new ReadMessage(map, serialized, callerId(), Math.toIntExact(patience.toMillis()), memoryOnly));
        } catch (RuntimeException notSent) {
            answer = CompletableFuture.failedFuture(notSent);
        }
        return answer.handleAsync(
                (values, failure) -> found(
                        failure == null ? ReadMessage.decodeAnswer(values) : Collections.nCopies(keys.size(), null),
                        copies),
                Runnable::run);
    }

    /** An invocation that is bound to a connection fails with it, and is not sent to another member. */
    private CompletableFuture<ClientMessage> send(UUID owner, ReadMessage request) {
        ClientConnection connection = client.getConnectionManager().getActiveConnection(owner);
        return connection == null
                ? CompletableFuture.failedFuture(new IOException("there is no connection to member " + owner))
                : new ClientInvocation(client, request.encode(), map, connection).invoke();
    }

    private static List<@Nullable Found> found(List<@Nullable Data> values, List<NearCopies.Reservation> copies) {
        List<@Nullable Found> all = new ArrayList<>(values.size());
        for (Data value : values) {
            all.add(
                    value == null
                            ? null
                            : new Found(value.equals(ReadMessage.ABSENT) ? null : Serialization.fromHazelcast(value)));
        }
        for (int index = 0; index < copies.size(); index++) {
            Found found = all.get(index);
            copies.get(index).end(found != null, found == null ? null : found.value());
        }
        return all;
    }
}
