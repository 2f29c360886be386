package io.throughline.cli.terminal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Standard output that remembers its first failure. The streams that commands print to keep it to themselves, so an answer
 * that went to a full disk would end as if it had been given.
 */
public final class StandardOutput extends OutputStream {

    /** Of a file's mode, as in {@code stat}. */
    private static final int TYPE = 0170000;

    private static final int PIPE = 0010000;
    private static final int SOCKET = 0140000;

    private final OutputStream out = new FileOutputStream(FileDescriptor.out);
    private volatile @Nullable IOException failure;

    private StandardOutput() {}

    /** In the place of {@code System.out}. */
    public static StandardOutput install() {
        StandardOutput output = new StandardOutput();
        System.setOut(new PrintStream(output, true));
        return output;
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            failure = failure == null ? e : failure;
            throw e;
        }
    }

    /** @throws CommandFailed if anything that was printed did not arrive */
    public void check() {
        System.out.flush();
        IOException found = failure;
        if (found != null) {
            throw failed(found);
        }
    }

    /** A reader that has gone has what it wanted, as with {@code | head}; whatever else fails is told. */
    public static CommandFailed failed(IOException cause) {
        return isRead()
                ? new CommandFailed(ExitCode.READER_GONE, "", cause)
                : new CommandFailed(
                        ExitCode.FAILED, "Standard output can't be written: " + cause.getMessage() + ".", cause);
    }

    /** By what it is: the system tells the cause in the user's language. */
    private static boolean isRead() {
        try {
            int type = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & TYPE;
            return type == PIPE || type == SOCKET;
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            return false;
        }
    }
}
