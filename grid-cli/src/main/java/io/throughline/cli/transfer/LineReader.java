package io.throughline.cli.transfer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a stream into lines and knows where each ends, in bytes, so that a file can be gone on with from there. Strict UTF-8.
 * Not thread-safe.
 */
public final class LineReader {

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int BYTE_ORDER_MARK = 0xFEFF;
    private static final int REPLACEMENT_CHARACTER = 0xFFFD;

    private final InputStream in;
    private final LineLimit limit;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int next;
    private int filled;
    private long position;
    private long line;
    private @Nullable Line ahead;

    /**
     * @param position of the stream's first byte in the file
     * @param line of that byte, from 1
     */
    public LineReader(InputStream in, long position, long line, LineLimit limit) {
        this.in = in;
        this.limit = limit;
        this.position = position;
        this.line = line;
    }

    /**
     * @param text without the line's end; empty if the line is too long
     * @param flaw why the text can't be told; else empty
     * @param terminator {@code "\n"}, {@code "\r\n"}, {@code "\r"}, or empty at the end of the file
     * @param hidesOpenQuote whether the line is too long to be kept, and has an odd number of quotes
     */
    public record Line(long number, String text, String flaw, String terminator, long end, boolean hidesOpenQuote) {

        public boolean isBlank() {
            return flaw.isEmpty() && Spaces.strip(text).isEmpty();
        }
    }

    public int longestBytes() {
        return limit.longestBytes();
    }

    /** Null at the end. */
    @Nullable
    public Line read() throws IOException {
        Line next = peek();
        ahead = null;
        return next;
    }

    /** What is read next. */
    @Nullable
    public Line peek() throws IOException {
        if (ahead == null) {
            ahead = cut();
        }
        return ahead;
    }

    private @Nullable Line cut() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        long length = 0;
        boolean oddQuotes = false;
        String terminator = "";
        while (terminator.isEmpty() && fill()) {
            int from = next;
            while (next < filled && buffer[next] != '\n' && buffer[next] != '\r') {
                oddQuotes ^= buffer[next] == '"';
                next++;
            }
            length += next - from;
            if (length <= limit.heldBytes()) {
                bytes.write(buffer, from, next - from);
            }
            position += next - from;
            terminator = next < filled ? terminator() : "";
        }
        if (length > limit.longestBytes()) {
            String flaw = "longer than the limit of " + limit.longestBytes() + " bytes (it has " + length
                    + "). Shorten it, or raise the map's max-value-bytes";
            return new Line(line++, "", flaw, terminator, position, oddQuotes);
        }
        if (length > limit.heldBytes()) {
            throw new OutOfMemoryError("line " + line + " has " + length + " bytes");
        }
        return length == 0 && terminator.isEmpty() ? null : line(bytes.toByteArray(), terminator);
    }

    private boolean fill() throws IOException {
        if (next == filled) {
            next = 0;
            filled = Math.max(0, in.read(buffer));
        }
        return filled > 0;
    }

    /** The next byte begins one. */
    private String terminator() throws IOException {
        position++;
        if (buffer[next++] == '\n') {
            return "\n";
        }
        if (!fill() || buffer[next] != '\n') {
            return "\r";
        }
        position++;
        next++;
        return "\r\n";
    }

    private Line line(byte[] bytes, String terminator) {
        long number = line++;
        String text = new String(bytes, StandardCharsets.UTF_8);
        String flaw = text.indexOf(REPLACEMENT_CHARACTER) < 0 ? "" : encodingFlaw(bytes);
        boolean marked = number == 1 && !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK;
        return new Line(number, marked ? text.substring(1) : text, flaw, terminator, position, false);
    }

    /** Empty if the bytes are UTF-8, in which case the replacement character is the file's own. */
    private static String encodingFlaw(byte[] bytes) {
        ByteBuffer encoded = ByteBuffer.wrap(bytes);
        CharBuffer discarded = CharBuffer.allocate(1 << 10);
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        CoderResult result = CoderResult.OVERFLOW;
        while (result.isOverflow()) {
            result = decoder.decode(encoded, discarded.clear(), true);
        }
        return result.isError() ? notText(encoded.get()) : "";
    }

    private static String notText(byte first) {
        return first == Utf8Stream.NEVER_IN_UTF_8
                ? "not text in the encoding that --encoding or the file's mark names"
                : String.format(
                        Locale.ROOT,
                        "not UTF-8 (byte %02X). Name the encoding that it was saved in, such as --encoding windows-1252 for"
                                + " Windows in Western Europe, or convert it: iconv -f WINDOWS-1252 -t UTF-8",
                        first);
    }
}
