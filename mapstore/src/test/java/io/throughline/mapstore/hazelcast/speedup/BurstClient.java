package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.ClientMessageReader;
import com.hazelcast.client.impl.protocol.ClientMessageWriter;
import com.hazelcast.client.impl.protocol.codec.ClientAuthenticationCodec;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.nio.ConnectionType;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/** A connection to one member that sends several requests with one write. A stock client does that only by chance. */
public final class BurstClient implements AutoCloseable {

    private final Socket socket = new Socket();
    private final ByteBuffer received = ByteBuffer.allocate(1 << 16).limit(0);
    private int fragments;

    BurstClient(HazelcastInstance member, String cluster) throws IOException {
        this(member, cluster, ConnectionType.JAVA_CLIENT);
    }

    public BurstClient(HazelcastInstance member, String cluster, String type) throws IOException {
        this(member, cluster, type, UUID.randomUUID());
    }

    public BurstClient(HazelcastInstance member, String cluster, String type, UUID client) throws IOException {
        socket.connect(member.getCluster().getLocalMember().getSocketAddress());
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write("CP2".getBytes(StandardCharsets.US_ASCII));
        ask(List.of(ClientAuthenticationCodec.encodeRequest(
                cluster, null, null, client, type, (byte) 1, "5.7.0", "burst", List.of(), (byte) 0, false)));
    }

    /** Returns the answers in the order of the requests. */
    public List<ClientMessage> ask(List<ClientMessage> requests) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(
                requests.stream().mapToInt(ClientMessage::getFrameLength).sum());
        for (int call = 0; call < requests.size(); call++) {
            new ClientMessageWriter().writeTo(bytes, requests.get(call).setCorrelationId(call));
        }
        socket.getOutputStream().write(bytes.array());
        ClientMessage[] answers = new ClientMessage[requests.size()];
        for (int count = 0; count < answers.length; count++) {
            ClientMessage answer = next();
            answers[(int) answer.getCorrelationId()] = answer;
        }
        return List.of(answers);
    }

    private ClientMessage next() throws IOException {
        ClientMessageReader reader = new ClientMessageReader(0);
        while (!reader.readFrom(received, true)) {
            received.compact();
            int length = socket.getInputStream().read(received.array(), received.position(), received.remaining());
            if (length < 0) {
                throw new EOFException("the member has closed the connection");
            }
            received.position(received.position() + length).flip();
        }
        ClientMessage message = reader.getClientMessage();
        boolean keepAlive = !ClientMessage.isFlagSet(message.getHeaderFlags(), ClientMessage.UNFRAGMENTED_MESSAGE);
        fragments += keepAlive ? 1 : 0;
        return keepAlive ? next() : message;
    }

    public int fragments() {
        return fragments;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
