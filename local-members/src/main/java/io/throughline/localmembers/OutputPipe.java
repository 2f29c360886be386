package io.throughline.localmembers;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.throughline.mapstore.common.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Carries a member's output to its log, as a container runtime does, and can stall as that can. It is for tests and the torture command,
 * and needs Linux. A member that is started again may use the same one. Thread-safe.
 */
public final class OutputPipe {

    /** A pipe holds 64 KiB (pipe(7)), and the reader takes one more buffer before it stalls. */
    private static final int MORE_THAN_FITS = 128 << 10;

    private boolean blocked;
    private volatile long pid;

    void carry(Process member, Path log) throws IOException {
        pid = member.pid();
        OutputStream file = Files.newOutputStream(log, CREATE, APPEND);
        Daemons.start("member-output", () -> {
            try (file;
                    InputStream output = member.getInputStream()) {
                byte[] buffer = new byte[8_192];
                for (int read = output.read(buffer); read >= 0; read = output.read(buffer)) {
                    awaitRelease();
                    file.write(withoutFilling(buffer, read));
                }
            } catch (IOException ended) {
                // The member's end has closed the pipe.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private static byte[] withoutFilling(byte[] buffer, int length) {
        int kept = 0;
        for (int index = 0; index < length; index++) {
            if (buffer[index] != 0) {
                buffer[kept++] = buffer[index];
            }
        }
        return Arrays.copyOf(buffer, kept);
    }

    /** Stops reading, and fills the pipe with zero bytes, so that the member's next line finds no room. The member must be running. */
    public synchronized void block() throws IOException {
        blocked = true;
        OutputStream pipe = Files.newOutputStream(Path.of("/proc/" + pid + "/fd/1"), APPEND);
        Daemons.start("member-output-filling", () -> {
            try (pipe) {
                pipe.write(new byte[MORE_THAN_FITS]);
            } catch (IOException ended) {
                // The member has ended meanwhile.
            }
        });
    }

    public synchronized void release() {
        blocked = false;
        notifyAll();
    }

    private synchronized void awaitRelease() throws InterruptedException {
        while (blocked) {
            wait();
        }
    }
}
