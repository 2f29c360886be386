package io.throughline.mapstore.hazelcast.view;

import com.hazelcast.client.impl.ClientEndpoint;
import com.hazelcast.client.impl.ClusterViewListenerService;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.ClientAddClusterViewListenerCodec;
import com.hazelcast.client.impl.protocol.task.AddClusterViewListenerMessageTask;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.internal.nio.ConnectionType;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.hook.ViewRecipients;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes a Python client listen to several members, so that it learns that a frozen one was replaced. Thread-safe.
 *
 * <p>A client asks only one member for the cluster view. If that member freezes, the client sends it calls until its own heartbeat times
 * out, by default after 60 s. But a client whose request fails asks another member, logs no warning, and still takes the events of the
 * failed request ({@code ClusterViewListenerService}). So a member serves the
 * request, and fails it when {@link Subscription} says so.
 *
 * <p>The last request stays unanswered, and clients give it no timeout. After an answer, only a closed connection would make the client
 * ask again, so it would be back to one member once the others had restarted.
 *
 * <p>Java's client behaves alike, but is left out. The open request would count against its {@code hazelcast.client.max.concurrent.invocations},
 * which a member cannot see, and break the programs that use that limit up. It asks another member when the frozen one is ended.
 */
public final class SharedViews {

    /**
     * Clients do not document that behaviour, so only the releases that are known to have it are passed on. Before you add a release,
     * check these facts in its listener.py and invocation.py:
     *
     * <ul>
     *   <li>If the request for the cluster view fails, the client asks the member that its load balancer chooses, and logs no warning.
     *   <li>The client still handles the events of the failed request.
     *   <li>The request may stay unanswered for ever. Neither the client's start nor its shutdown waits for it.
     *   <li>The client compares the versions of two partition tables only if they came over the same connection. Each member counts for
     *       itself.
     * </ul>
     */
    private static final Pattern KNOWN_RELEASES = Pattern.compile("5\\.[5-7](\\..*)?");

    private static final long TICK_MILLIS = 100;

    private final Node node;
    private final ClusterViewListenerService views;
    private final BooleanSupplier lease;
    private final Map<ClientEndpoint, Subscriber> subscribers = new ConcurrentHashMap<>();
    private volatile long leasedAt = now();
    private long listChangedAt = now();
    private int listVersion;

    private SharedViews(Node node, ClusterViewListenerService views, BooleanSupplier lease) {
        this.node = node;
        this.views = views;
        this.lease = lease;
    }

    /**
     * @param lease tells whether the member holds its lease, without blocking
     * @throws ReflectiveOperationException if this Hazelcast has other fields
     */
    public static void putInto(ClientMessages messages, Node node, BooleanSupplier lease)
            throws ReflectiveOperationException {
        ClusterViewListenerService views = node.getClientEngine().getClusterViewListenerService();
        if (views == null) {
            return; // This member takes no clients.
        }
        SharedViews shared = new SharedViews(node, views, lease);
        ViewRecipients.filter(views, shared::admitsView);
        messages.add(
                ClientMessages.Stage.SHARED_VIEWS,
                (message, connection, next) ->
                        message.getMessageType() == ClientAddClusterViewListenerCodec.REQUEST_MESSAGE_TYPE
                                ? shared.new Request(message, connection)
                                : next.create(message, connection));
        Future<?> unused = node.getNodeEngine()
                .getExecutionService()
                .scheduleWithRepetition(
                        new PeriodicTask("sends clients their view of the cluster").around(shared::tick),
                        TICK_MILLIS,
                        TICK_MILLIS,
                        TimeUnit.MILLISECONDS);
    }

    /** A client does not tell its routing, and with one connection it just asks again. */
    private static boolean canBePassedOn(ClientEndpoint client) {
        return ConnectionType.PYTHON_CLIENT.equals(client.getClientType())
                && KNOWN_RELEASES
                        .matcher(String.valueOf(client.getClientVersion()))
                        .matches();
    }

    /** Hazelcast asks while it holds its cluster's lock, so this must not take a subscriber's lock. */
    private boolean admitsView(ClientEndpoint client) {
        Subscriber subscriber = subscribers.get(client);
        return subscriber == null || subscriber.subscription.admitsView(lease.getAsBoolean());
    }

    private synchronized void tick() {
        long now = now();
        boolean leased = lease.getAsBoolean();
        if (leased) {
            leasedAt = now;
        }
        int version = node.getClusterService().getMemberListVersion();
        if (version != listVersion) {
            listVersion = version;
            listChangedAt = now;
        }
        long changedAt = leased ? listChangedAt : Math.max(listChangedAt, leasedAt);
        subscribers.values().forEach(subscriber -> subscriber.tick(now, changedAt, leased));
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** One connection of a client. Its views are sent as events of its latest request. */
    private final class Subscriber {

        private final ClientEndpoint client;
        private final Subscription subscription;
        private @Nullable Request latest;

        Subscriber(ClientEndpoint client) {
            this.client = client;
            this.subscription =
                    new Subscription(now() - Math.max(0, System.currentTimeMillis() - client.getCreationTime()));
        }

        synchronized void asked(Request request) {
            latest = request;
            subscription.asked(now(), leasedAt);
            if (client.isAlive() && subscription.admitsView(lease.getAsBoolean())) {
                request.serve();
            }
        }

        synchronized void tick(long now, long changedAt, boolean leased) {
            Request request = latest;
            if (!client.isAlive()) {
                views.deregisterListener(client);
                subscribers.remove(client, this);
            } else if (request != null) {
                if (leased && subscription.catchUp()) {
                    request.serve();
                }
                if (subscription.passOn(now, changedAt, leased)) {
                    request.fail();
                }
            }
        }
    }

    /** Hazelcast has checked the login by the time it calls this task. */
    private final class Request extends AddClusterViewListenerMessageTask {

        Request(ClientMessage message, Connection connection) {
            super(message, node, connection);
        }

        @Override
        protected Object call() {
            if (!canBePassedOn(endpoint)) {
                return super.call();
            }
            subscribers.computeIfAbsent(endpoint, Subscriber::new).asked(this);
            return true;
        }

        @Override
        protected void sendResponse(Object response) {
            if (!canBePassedOn(endpoint)) {
                super.sendResponse(response);
            }
        }

        /** Sends the current view, and has Hazelcast send the later ones. */
        void serve() {
            views.registerListener(endpoint, clientMessage.getCorrelationId());
        }

        /** After a retryable error, the client would ask this member again. */
        void fail() {
            handleProcessingFailure(
                    new HazelcastException(
                            "Ask another member for the cluster view too. This is no fault, but Throughline's patch shared-views."));
        }
    }
}
