package io.throughline.cli.transfer.exporting;

import io.throughline.cli.transfer.Compression;
import io.throughline.cli.transfer.ReadBefore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** The file that an export fills, or a stream. Not thread-safe. */
final class ExportFile implements AutoCloseable {

    private final @Nullable FileChannel channel;
    private final OutputStream out;
    private final ReadBefore before;
    private final boolean gzip;
    private long bytes;

    private ExportFile(@Nullable FileChannel channel, OutputStream out, InputStream written, long bytes, boolean gzip) {
        this.gzip = gzip;
        this.channel = channel;
        this.out = out;
        this.before = new ReadBefore(written);
        this.bytes = bytes;
    }

    static ExportFile stream(OutputStream out, boolean gzip) {
        return new ExportFile(null, out, InputStream.nullInputStream(), 0, gzip);
    }

    /** Goes on behind these bytes; what stands behind them is cut off. */
    static ExportFile open(Path file, long bytes, boolean gzip) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        channel.truncate(bytes);
        channel.position(bytes);
        return new ExportFile(channel, Channels.newOutputStream(channel), Files.newInputStream(file), bytes, gzip);
    }

    private void write(byte[] text) throws IOException {
        if (channel == null) {
            out.write(text);
        } else {
            ByteBuffer rest = ByteBuffer.wrap(text);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
        }
        bytes += text.length;
    }

    void write(String text) throws IOException {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        write(gzip ? Compression.gzipMember(encoded) : encoded);
    }

    /** Length once everything that was written is on the disk. */
    long flushed() throws IOException {
        if (channel != null) {
            channel.force(false);
        }
        return bytes;
    }

    /** Of all that was written. */
    String digest() throws IOException {
        return before.digest(bytes);
    }

    @Override
    public void close() throws IOException {
        before.close();
        if (channel != null) {
            channel.close();
        }
    }
}
