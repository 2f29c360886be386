package io.throughline.torture.nemesis;

import io.throughline.localmembers.MemberProcess;
import io.throughline.localmembers.OutputPipe;
import io.throughline.torture.grid.TortureGrid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Stalls the reader of a member's output. It then speaks HTTP to the member's port, of which the thread that reads the beats logs a warning. */
final class BlockLog implements FaultInjector {

    private final TortureGrid grid;
    private @Nullable OutputPipe blocked;

    BlockLog(TortureGrid grid) {
        this.grid = grid;
    }

    @Override
    public String begin(int target) {
        int index = target % TortureGrid.MEMBERS;
        MemberProcess member = grid.local().members().get(index);
        if (!member.isAlive()) {
            throw new IllegalStateException(member + " is not running");
        }
        int port = URI.create("tcp://" + member.address()).getPort();
        OutputPipe output = grid.outputOf(index + 1);
        try (Socket stranger = new Socket(InetAddress.getLoopbackAddress(), port)) {
            blocked = output;
            output.block();
            stranger.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            heal();
            throw new UncheckedIOException(member + " has ended meanwhile", e);
        }
        return member.toString();
    }

    @Override
    public void heal() {
        OutputPipe output = blocked;
        if (output != null) {
            output.release();
            blocked = null;
        }
    }
}
