package io.throughline.cli.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The digest of everything in a file before a place that only moves on, so that each byte is read for it once, whatever the
 * file's size. Not thread-safe.
 */
public final class ReadBefore implements AutoCloseable {

    private final InputStream in;
    private final MessageDigest digest = sha256();
    private final byte[] buffer = new byte[1 << 16];
    private long offset;
    private byte last = '\n';

    /** @param in stands at the file's start */
    public ReadBefore(InputStream in) {
        this.in = in;
    }

    /** @param place in bytes, not before the last one that was asked for */
    public String digest(long place) throws IOException {
        int read = 0;
        while (offset < place && read >= 0) {
            read = in.read(buffer, 0, (int) Math.min(buffer.length, place - offset));
            if (read > 0) {
                digest.update(buffer, 0, read);
                last = buffer[read - 1];
                offset += read;
            }
        }
        try {
            return HexFormat.of().formatHex(((MessageDigest) digest.clone()).digest());
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("Java's own SHA-256 can be copied", e);
        }
    }

    /** Whether the last place is there and a line ends before it. */
    public boolean isBeginOfLine(long place) {
        return offset == place && last == '\n';
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
