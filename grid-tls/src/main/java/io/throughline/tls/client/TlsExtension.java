package io.throughline.tls.client;

import com.hazelcast.client.config.SocketOptions;
import com.hazelcast.client.impl.clientside.DefaultClientExtension;
import com.hazelcast.config.SSLConfig;
import com.hazelcast.internal.networking.ChannelInitializer;
import io.throughline.tls.channel.TlsChannel;
import io.throughline.tls.pem.TlsFiles;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Encrypts each connection of a client. Hazelcast finds this class through {@link TlsLoader}, unless grid-locks extends it. Thread-safe. */
public class TlsExtension extends DefaultClientExtension {

    @Override
    public final ChannelInitializer createChannelInitializer(@Nullable SSLConfig enterprise, SocketOptions options) {
        ChannelInitializer plain = super.createChannelInitializer(enterprise, options);
        // A client's threads have its loader as their context, so a plain client that one of them starts finds this
        // class too.
        if (!(client.getClientConfig().getClassLoader() instanceof TlsLoader loader)) {
            return plain;
        }
        TlsFiles files = loader.files();
        Executor handshakes = TlsChannel.handshakeThreads(client.getName());
        return channel -> {
            files.reload();
            new TlsChannel(channel, handshakes, failure -> {}).connect(files.newEngine(), plain);
        };
    }
}
