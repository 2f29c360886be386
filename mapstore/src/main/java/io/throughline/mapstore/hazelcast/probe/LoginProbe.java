package io.throughline.mapstore.hazelcast.probe;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.ClientMessageReader;
import com.hazelcast.client.impl.protocol.ClientMessageWriter;
import com.hazelcast.client.impl.protocol.codec.ClientAuthenticationCodec;
import com.hazelcast.client.impl.protocol.codec.builtin.ErrorsCodec;
import io.throughline.mapstore.config.Credentials;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Asks a member why it refuses a login. Hazelcast's client only logs that answer, and says that it cannot connect. Stateless. */
public final class LoginProbe {

    private static final byte[] CLIENT_PROTOCOL = "CP2".getBytes(StandardCharsets.US_ASCII);
    private static final byte SERIALIZATION_VERSION = 1;
    private static final byte SINGLE_MEMBER = 0;
    private static final int LONGEST_ANSWER = 1 << 20;

    private LoginProbe() {}

    /**
     * Logs in once, and returns the error with which the member answers, if any.
     *
     * @param login null for an anonymous client
     */
    public static Optional<String> error(Socket member, String cluster, @Nullable Credentials login)
            throws IOException {
        ClientMessage request = ClientAuthenticationCodec.encodeRequest(
                cluster,
                login == null ? null : login.user(),
                login == null ? null : login.password().current(),
                UUID.randomUUID(),
                "JVM",
                SERIALIZATION_VERSION,
                "5.7.0",
                "login-probe",
                List.of(),
                SINGLE_MEMBER,
                false);
        ByteBuffer bytes = ByteBuffer.allocate(CLIENT_PROTOCOL.length + request.getFrameLength())
                .put(CLIENT_PROTOCOL);
        new ClientMessageWriter().writeTo(bytes, request);
        member.getOutputStream().write(bytes.array());
        try {
            ClientMessage answer = read(member.getInputStream());
            return answer.getMessageType() == ErrorsCodec.EXCEPTION_MESSAGE_TYPE
                    ? Optional.ofNullable(ErrorsCodec.decode(answer).get(0).getMessage())
                    : Optional.empty();
        } catch (RuntimeException e) {
            throw new IOException("the answer is not a member's", e);
        }
    }

    private static ClientMessage read(InputStream member) throws IOException {
        ClientMessageReader reader = new ClientMessageReader(LONGEST_ANSWER);
        ByteBuffer bytes = ByteBuffer.allocate(4096);
        while (!reader.readFrom(bytes.flip(), false)) {
            bytes.compact();
            int count = member.read(bytes.array(), bytes.position(), bytes.remaining());
            if (count < 0) {
                throw new EOFException("the connection was closed without an answer");
            }
            bytes.position(bytes.position() + count);
        }
        return reader.getClientMessage();
    }
}
