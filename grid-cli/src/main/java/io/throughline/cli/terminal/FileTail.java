package io.throughline.cli.terminal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;

/**
 * The lines that are added to a file. One that is shortened or made anew is read from its start. Not thread-safe.
 *
 * <p>Commons IO's {@code Tailer} cannot begin with the last lines, nor return once it has read what is there.
 */
public final class FileTail {

    private static final int CHUNK_BYTES = 1 << 16;

    private final Path file;
    // A line is decoded only when it is complete, because a chunk or a write can end inside a character.
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private long position;

    private FileTail(Path file, long position) {
        this.file = file;
        this.position = position;
    }

    public static FileTail fromStart(Path file) {
        return new FileTail(file, 0);
    }

    /** Begins with the last lines that are there. */
    public static FileTail fromEnd(Path file, int lines) throws IOException {
        return new FileTail(file, Files.exists(file) ? startOfLast(file, lines) : 0);
    }

    private static long startOfLast(Path file, int lines) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            long at = channel.size();
            int ends = 0;
            while (at > 0) {
                int length = (int) Math.min(CHUNK_BYTES, at);
                ByteBuffer chunk = ByteBuffer.allocate(length);
                channel.read(chunk, at - length);
                for (int i = length - 1; i >= 0; i--) {
                    if (chunk.get(i) == '\n' && ends++ == lines) {
                        return at - length + i + 1;
                    }
                }
                at -= length;
            }
            return 0;
        }
    }

    /** Hands on the complete lines that have come since. */
    public void read(Consumer<String> lines) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            if (channel.size() < position) {
                position = 0;
                line.reset();
            }
            ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
            while (channel.read(chunk, position) > 0) {
                position += chunk.position();
                for (int i = 0; i < chunk.position(); i++) {
                    if (chunk.get(i) == '\n') {
                        lines.accept(line.toString(StandardCharsets.UTF_8));
                        line.reset();
                    } else {
                        line.write(chunk.get(i));
                    }
                }
                chunk.clear();
            }
        }
    }
}
