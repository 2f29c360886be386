package io.throughline.torture.clients;

import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.ClientAddMigrationListenerCodec;
import com.hazelcast.client.impl.protocol.codec.ClientRemoveMigrationListenerCodec;
import com.hazelcast.client.impl.spi.ClientListenerService;
import com.hazelcast.client.impl.spi.EventHandler;
import com.hazelcast.client.impl.spi.impl.ListenerMessageCodec;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.partition.MigrationState;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reports every migration to a client, most of them several times. The master publishes the migrations. Hazelcast's public listener hears
 * them only through the master's own connection, and a master that shuts down goes on migrating but no longer calls its local listeners
 * (5.7.0, {@code EventServiceImpl.executeLocal}). So each member also listens to the whole cluster for the client.
 */
final class MigrationReports extends ClientAddMigrationListenerCodec.AbstractEventHandler
        implements EventHandler<ClientMessage> {

    /** Hears of a replica's migration, also if it has failed. */
    interface Listener {
        void migrated(int partition, @Nullable UUID destination, Duration elapsed);
    }

    private final Listener listener;

    private MigrationReports(Listener listener) {
        this.listener = listener;
    }

    static void send(HazelcastInstance client, Listener listener) {
        ClientListenerService listeners = ((HazelcastClientProxy) client).client.getListenerService();
        // The local registration needs no other member, so it also succeeds during a fault.
        listeners.registerListener(new Registration(true), new MigrationReports(listener));
        listeners.registerListener(new Registration(false), new MigrationReports(listener));
    }

    @Override
    public void handleMigrationEvent(MigrationState state, int type) {}

    @Override
    public void handleReplicaMigrationEvent(
            MigrationState state,
            int partition,
            int replica,
            @Nullable UUID source,
            @Nullable UUID destination,
            boolean succeeded,
            long elapsedMillis) {
        listener.migrated(partition, destination, Duration.ofMillis(Math.max(0, elapsedMillis)));
    }

    private record Registration(boolean isLocal) implements ListenerMessageCodec {

        @Override
        public ClientMessage encodeAddRequest(boolean clientsChoice) {
            return ClientAddMigrationListenerCodec.encodeRequest(isLocal);
        }

        @Override
        public UUID decodeAddResponse(ClientMessage response) {
            return ClientAddMigrationListenerCodec.decodeResponse(response);
        }

        @Override
        public ClientMessage encodeRemoveRequest(UUID registration) {
            return ClientRemoveMigrationListenerCodec.encodeRequest(registration);
        }

        @Override
        public boolean decodeRemoveResponse(ClientMessage response) {
            return ClientRemoveMigrationListenerCodec.decodeResponse(response);
        }
    }
}
