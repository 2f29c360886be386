package io.throughline.cli.transfer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/** Reads and writes gzip, and recognises other compressed files, so that they are not mistaken for text. */
public final class Compression {

    private static final String SUFFIX = ".gz";
    private static final String GZIP_SIGNATURE = "1f8b";
    private static final int SIGNATURE_BYTES = 10;

    /** The first bytes of each format as a pattern of hexadecimal digits, and what to do with such a file. */
    private static final Map<String, String> OTHER_FORMATS = Map.of(
            "28b52ffd.*", "compressed with zstd. Pipe it in: zstdcat FILE | ./grid import MAP - --format FORMAT",
            "fd377a585a00.*", "compressed with xz. Pipe it in: xzcat FILE | ./grid import MAP - --format FORMAT",
            "425a683.314159265359",
                    "compressed with bzip2. Pipe it in: bzcat FILE | ./grid import MAP - --format FORMAT",
            "504b0304.*", "a ZIP archive or a workbook. Unpack the archive, or save the workbook as CSV");

    private Compression() {}

    public static boolean isGzipName(String file) {
        return file.toLowerCase(Locale.ROOT).endsWith(SUFFIX);
    }

    static String withoutSuffix(String file) {
        return isGzipName(file) ? file.substring(0, file.length() - SUFFIX.length()) : file;
    }

    /**
     * Compresses the bytes as one gzip member. A gzip file is a series of members (RFC 1952, section 2.2), so an export can
     * be cut off after any of them and resumed.
     */
    public static byte[] gzipMember(byte[] bytes) throws IOException {
        ByteArrayOutputStream member = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(member, 1 << 13)) {
            gzip.write(bytes);
        }
        return member.toByteArray();
    }

    /** Consumes the first bytes of the stream. */
    public static boolean isGzip(InputStream in) throws IOException {
        return HexFormat.of().formatHex(in.readNBytes(SIGNATURE_BYTES)).startsWith(GZIP_SIGNATURE);
    }

    /**
     * Returns the stream's content, unpacked if its first bytes are those of gzip.
     *
     * @throws UnreadableContent if they are those of another compressed format; the returned stream throws it for damaged gzip
     */
    public static InputStream unpacked(InputStream in) throws IOException {
        PushbackInputStream whole = new PushbackInputStream(in, SIGNATURE_BYTES);
        byte[] start = whole.readNBytes(SIGNATURE_BYTES);
        whole.unread(start);
        String signature = HexFormat.of().formatHex(start);
        for (Map.Entry<String, String> format : OTHER_FORMATS.entrySet()) {
            if (signature.matches(format.getKey())) {
                throw new UnreadableContent("the file is " + format.getValue());
            }
        }
        return signature.startsWith(GZIP_SIGNATURE) ? new Gunzipped(whole) : whole;
    }

    /**
     * Uses Commons Compress, because the JDK's GZIPInputStream ends without an error when the header of a later member is
     * damaged.
     */
    private static final class Gunzipped extends InputStream {

        private final InputStream gzip;

        Gunzipped(InputStream in) throws UnreadableContent {
            try {
                gzip = GzipCompressorInputStream.builder()
                        .setInputStream(in)
                        .setDecompressConcatenated(true)
                        .get();
            } catch (IOException e) {
                throw damaged(e);
            }
        }

        private static UnreadableContent damaged(IOException cause) {
            return new UnreadableContent("the gzip data is damaged or cut short (" + cause + ")", cause);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return readNBytes(one, 0, 1) == 1 ? one[0] & 0xFF : -1;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            try {
                return gzip.read(bytes, offset, length);
            } catch (IOException e) {
                throw damaged(e);
            }
        }

        @Override
        public void close() throws IOException {
            gzip.close();
        }
    }
}
