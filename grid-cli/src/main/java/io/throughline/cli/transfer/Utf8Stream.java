package io.throughline.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.Charsets;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a file to UTF-8, in whose bytes checkpoints count. They count the byte order mark too, so it stays in the stream.
 * Bytes that are no text in the file's encoding become a byte that is none in UTF-8 either, and {@link LineReader} names their line.
 */
public final class Utf8Stream {

    static final byte NEVER_IN_UTF_8 = (byte) 0xFF;

    private static final String HALF_A_PAIR = "\uDFFF";

    private Utf8Stream() {}

    /**
     * @param named by the user; if null, the file has a byte order mark or is UTF-8
     * @throws UnreadableContent if the text begins with a zero
     */
    public static InputStream of(InputStream in, @Nullable Charset named) throws IOException {
        BOMInputStream marked = BOMInputStream.builder()
                .setInputStream(in)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE, ByteOrderMark.UTF_32LE, ByteOrderMark.UTF_32BE)
                .setInclude(true)
                .get();
        Charset charset = named != null ? named : Charsets.toCharset(marked.getBOMCharsetName(), UTF_8);
        InputStream utf8 = new BufferedInputStream(charset.equals(UTF_8) ? marked : converted(marked, charset));
        utf8.mark(2);
        int first = utf8.read();
        if (first == 0 || utf8.read() == 0) {
            throw new UnreadableContent(
                    "the file is not " + charset + " text, because it begins with a zero byte. If it is"
                            + " UTF-16 without a byte order mark, pass --encoding UTF-16LE or --encoding UTF-16BE");
        }
        utf8.reset();
        return utf8;
    }

    private static InputStream converted(InputStream in, Charset charset) throws IOException {
        CharsetDecoder decoder = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE)
                .replaceWith(HALF_A_PAIR);
        return ReaderInputStream.builder()
                .setReader(new InputStreamReader(in, decoder))
                .setCharsetEncoder(new FlawKeepingEncoder().onMalformedInput(CodingErrorAction.REPLACE))
                .get();
    }

    /** Writes {@link #NEVER_IN_UTF_8} for half of a surrogate pair. The JDK's own encoder accepts only valid text as a replacement. */
    private static final class FlawKeepingEncoder extends CharsetEncoder {

        private final CharsetEncoder utf8 = UTF_8.newEncoder();

        FlawKeepingEncoder() {
            super(UTF_8, 1, 3, new byte[] {NEVER_IN_UTF_8});
        }

        @Override
        public boolean isLegalReplacement(byte[] replacement) {
            return true;
        }

        @Override
        protected CoderResult encodeLoop(CharBuffer text, ByteBuffer bytes) {
            return utf8.encode(text, bytes, false);
        }
    }
}
