package io.throughline.cli.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Text of another encoding as UTF-8, so that lines and places in a file are told in one way only. What is no text in that
 * encoding becomes a byte that is none in UTF-8 either: {@link LineReader} then names its line. Not thread-safe.
 */
public final class Utf8Stream extends InputStream {

    static final byte NEVER_IN_UTF_8 = (byte) 0xFF;

    private final InputStream in;
    private final CharsetDecoder decoder;
    private final CharsetEncoder encoder = StandardCharsets.UTF_8.newEncoder();
    private final ByteBuffer source = ByteBuffer.allocate(1 << 16).limit(0);
    private final CharBuffer text = CharBuffer.allocate(1 << 17).limit(0);
    private final ByteBuffer utf8 = ByteBuffer.allocate(1 << 18).limit(0);
    private boolean ended;

    private Utf8Stream(InputStream in, Charset charset) {
        this.in = in;
        this.decoder = charset.newDecoder();
    }

    /**
     * @param given what the user says; else the mark at the file's start tells it, or the zeros beside each ASCII character of
     *     UTF-16, or it is UTF-8
     */
    public static InputStream of(InputStream in, Optional<Charset> given) throws IOException {
        PushbackInputStream again = new PushbackInputStream(in, 4);
        byte[] start = again.readNBytes(4);
        again.unread(start);
        Charset charset = given.orElseGet(() -> marked(start));
        return charset.equals(StandardCharsets.UTF_8) ? again : new Utf8Stream(again, charset);
    }

    private static Charset marked(byte[] start) {
        int first = start.length < 2 ? 0xFFFF : ((start[0] & 0xFF) << 8) | (start[1] & 0xFF);
        int second = start.length < 4 ? 0xFFFF : ((start[2] & 0xFF) << 8) | (start[3] & 0xFF);
        if ((first == 0xFFFE && second == 0) || (first == 0 && second == 0xFEFF)) {
            return Charset.forName(first == 0 ? "UTF-32BE" : "UTF-32LE");
        }
        if (first == 0xFEFF || first >> 8 == 0) {
            return StandardCharsets.UTF_16BE;
        }
        return first == 0xFFFE || (first & 0xFF) == 0 ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    }

    @Override
    public int read() throws IOException {
        return fill() ? utf8.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, utf8.remaining());
        utf8.get(bytes, offset, count);
        return count;
    }

    /** False at the end. */
    private boolean fill() throws IOException {
        while (!utf8.hasRemaining() && !ended) {
            source.compact();
            int read = in.read(source.array(), source.position(), source.remaining());
            source.position(source.position() + Math.max(0, read)).flip();
            ended = read < 0;
            text.compact();
            utf8.clear();
            decode();
            text.flip();
            encode();
            utf8.flip();
        }
        return utf8.hasRemaining();
    }

    /** All of the source, which always fits, but for a character that is cut by its end. */
    private void decode() {
        CoderResult result = decoder.decode(source, text, ended);
        while (result.isError()) {
            source.position(source.position() + result.length());
            text.put('\uDFFF');
            result = decoder.decode(source, text, ended);
        }
    }

    private void encode() {
        CoderResult result = encoder.encode(text, utf8, ended);
        while (result.isError()) {
            text.position(text.position() + result.length());
            utf8.put(NEVER_IN_UTF_8);
            result = encoder.encode(text, utf8, ended);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
