package io.throughline.mapstore.shard;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Takes the JVM's time zone out of a login, so that the session has the database's own zone, as one of psql does.
 *
 * <p>pgjdbc always sends {@code TimeZone} in its startup message, and has no setting against that ({@code
 * ConnectionFactoryImpl.getParametersForStartup}, 42.7.14). PostgreSQL takes it for the session's default, so RESET does not undo it. Nor
 * can the session look the server's zone up, because only a superuser may read postgresql.conf. So this stream, which stands between the
 * driver and its socket, removes that one parameter. All later bytes pass as they are. For one connection.
 */
public final class ZonelessLogin extends OutputStream {

    /** A startup message begins with its length and the protocol's version. A request for encryption is only that long. */
    private static final int HEADER_BYTES = 8;

    private static final short PROTOCOL = 3;

    /** Names and values take turns, and each ends in a NUL. */
    private static final Pattern ZONE = Pattern.compile("^((?:[^\0]+\0[^\0]*\0)*?)TimeZone\0[^\0]*\0");

    private final OutputStream socket;
    private boolean pastLogin;

    ZonelessLogin(OutputStream socket) {
        this.socket = socket;
    }

    /** To be called after the driver's TLS settings are complete. */
    public static void putInto(PGSimpleDataSource driver) {
        driver.setSocketFactory(LingeringSocketFactory.class.getName());
        ZonelessTlsFactory.putInto(driver);
    }

    /** The driver buffers a startup message, and writes it in one piece. */
    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (!pastLogin && length > HEADER_BYTES) {
            pastLogin = true;
            ByteBuffer message = ByteBuffer.wrap(bytes, offset, length).slice();
            if (message.getInt(0) == length && message.getShort(Integer.BYTES) == PROTOCOL) {
                socket.write(withoutZone(message));
                return;
            }
        }
        socket.write(bytes, offset, length);
    }

    private static byte[] withoutZone(ByteBuffer message) {
        byte[] parameters = ZONE.matcher(ISO_8859_1.decode(message.position(HEADER_BYTES)))
                .replaceFirst("$1")
                .getBytes(ISO_8859_1);
        int length = HEADER_BYTES + parameters.length;
        return ByteBuffer.allocate(length)
                .putInt(length)
                .putInt(message.getInt(Integer.BYTES))
                .put(parameters)
                .array();
    }

    @Override
    public void write(int oneByte) throws IOException {
        socket.write(oneByte);
    }

    @Override
    public void flush() throws IOException {
        socket.flush();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
