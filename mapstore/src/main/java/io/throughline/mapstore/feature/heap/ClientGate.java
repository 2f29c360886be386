package io.throughline.mapstore.feature.heap;

import static com.hazelcast.client.impl.protocol.ClientMessage.CORRELATION_ID_FIELD_OFFSET;
import static com.hazelcast.client.impl.protocol.ClientMessage.IS_FINAL_FLAG;
import static com.hazelcast.client.impl.protocol.ClientMessage.PARTITION_ID_FIELD_OFFSET;
import static com.hazelcast.client.impl.protocol.ClientMessage.UNFRAGMENTED_MESSAGE;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.util.ClientMessageDecoder;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.server.ServerConnection;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.heap.Allowance;
import io.throughline.mapstore.heap.Allowance.Decision;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Lets one client's requests into the heap. Hazelcast reads whatever a client sends, and allocates whatever length a frame announces.
 * The gate stands in front of Hazelcast's decoder and looks at the frames' headers first. While there is no room for a request it stops
 * reading, so TCP slows the client down. A request that it refuses is skipped without being allocated.
 *
 * <p>A message is a row of frames, each with a length and flags, and the last one has the flag "final". The first frame begins with the
 * message's type, the id of the call and the partition.
 *
 * <p><b>Invariants.</b> (1) The decoder only gets whole frame headers, so it always consumes all that it is given. (2) Requests keep
 * their order. (3) Each request that is counted is given back: by its answer, its refusal, or the end of the connection.
 *
 * <p>One thread reads a connection at a time. Any thread may wake the gate or close the connection.
 */
final class ClientGate extends InboundHandler<ByteBuffer, Void> {

    private static final int FRAME_HEADER = ClientMessage.SIZE_OF_FRAME_LENGTH_AND_FLAGS;
    private static final int MESSAGE_HEADER = FRAME_HEADER + PARTITION_ID_FIELD_OFFSET + Integer.BYTES;

    /** What Hazelcast keeps for a request beside its bytes: the task, the invocation, the operation and its steps. */
    private static final int BYTES_BESIDE_REQUEST = 1 << 10;

    /** All later requests of the client wait behind a request, also those for other shards. */
    private static final long LONGEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ClientGates gates;
    private final ServerConnection connection;
    private final Outboxes.Outbox outbox;
    private final ClientMessageDecoder decoder;
    private final ClientMessages.Intake intake;
    private final OpenTransactions transactions;
    private final long largestRequest;
    private final AtomicBoolean asleep = new AtomicBoolean();
    private final Runnable waker = this::wake;

    private volatile @Nullable Allowance waitsFor;
    private long waitBegan;

    // The message that is being read.
    private boolean inMessage;
    private RequestKind kind = RequestKind.OTHER;
    private long call;
    private int partition;
    private volatile @Nullable ClientRequest request;
    private boolean refused;
    private long announced;
    private long uncounted;
    private int leftOfFrame;
    private boolean inLastFrame;

    ClientGate(
            ClientGates gates,
            ServerConnection connection,
            Outboxes.Outbox outbox,
            ClientMessageDecoder decoder,
            ClientMessages.Intake intake) {
        this.gates = gates;
        this.connection = connection;
        this.outbox = outbox;
        this.decoder = decoder;
        this.intake = intake;
        this.transactions = gates.newTransactions();
        this.largestRequest = gates.limits().requests();
    }

    /** Takes the decoder's place and its unread bytes. The decoder must be in the act of handing over a message. */
    void takeOver(Channel of) {
        src = ByteBuffer.allocate(decoder.src().capacity()).order(ByteOrder.LITTLE_ENDIAN);
        of.inboundPipeline().replace(decoder, this);
        src.put(decoder.src());
        decoder.dst(this::decoded);
        of.addCloseListener(closed -> giveAllBack());
    }

    /** May be called by any thread. Returns false once the connection is closed. */
    boolean keepAlive() {
        KeepAlive.sendIfDue(connection, waitsFor != null);
        return connection.isAlive();
    }

    @Override
    public HandlerStatus onRead() {
        src.flip();
        try {
            while (inMessage || hasMessageHeader()) {
                if (!inMessage && !beginMessage()) {
                    return HandlerStatus.BLOCKED;
                }
                readMessage();
                if (inMessage) {
                    break;
                }
            }
            return HandlerStatus.CLEAN;
        } finally {
            src.compact();
            intake.flush();
            if (channel.isClosed()) {
                giveAllBack();
            }
        }
    }

    private boolean hasMessageHeader() {
        return src.remaining() >= FRAME_HEADER && src.remaining() >= Math.min(MESSAGE_HEADER, frameLength());
    }

    private int frameLength() {
        return src.getInt(src.position());
    }

    private boolean frameHas(int flags) {
        return ClientMessage.isFlagSet(src.getShort(src.position() + Integer.BYTES), flags);
    }

    /** Returns false if the message has to wait. */
    private boolean beginMessage() {
        int header = src.position() + FRAME_HEADER;
        boolean whole = frameLength() >= MESSAGE_HEADER && frameHas(UNFRAGMENTED_MESSAGE);
        kind = whole ? RequestKind.of(src.getInt(header)) : RequestKind.OTHER;
        refused = false;
        announced = 0;
        uncounted = BYTES_BESIDE_REQUEST;
        inLastFrame = false;
        if (kind != RequestKind.OTHER && kind != RequestKind.END_OF_TRANSACTION) {
            call = src.getLong(header + CORRELATION_ID_FIELD_OFFSET);
            partition = src.getInt(header + PARTITION_ID_FIELD_OFFSET);
            if (!admit()) {
                return false;
            }
        }
        inMessage = true;
        return true;
    }

    /** Admits or refuses a request on a map, or returns false if it has to wait. */
    private boolean admit() {
        Allowance allowance = gates.allowanceOf(kind, partition);
        Decision decision = outbox.lags() ? Decision.WAIT : allowance.decide(gates.isBlocked(kind, partition));
        if (decision == Decision.WAIT && sleepUntilRoomIn(allowance)) {
            return false;
        }
        stopWaiting();
        if (decision == Decision.ADMIT) {
            request = new ClientRequest(connection, outbox, allowance, kind == RequestKind.READ);
        } else if (outbox.lags()) {
            refuse("this client has not read the answers to its earlier requests", "Slow down and try again");
        } else {
            refuse(gates.shortageOf(kind, partition), "Slow down and try again");
        }
        return true;
    }

    /** Returns false if the request has waited too long already. A wake-up that comes too early is repeated within 50 ms. */
    private boolean sleepUntilRoomIn(Allowance allowance) {
        if (waitsFor == null) {
            waitsFor = allowance;
            waitBegan = System.nanoTime();
            gates.countPause();
            allowance.addWaiter(waker);
        }
        gates.countAsHeard(channel); // The client is not silent while this member does not read from it.
        asleep.set(true);
        return System.nanoTime() - waitBegan < LONGEST_WAIT_NANOS;
    }

    private void wake() {
        if (asleep.compareAndSet(true, false) && !channel.isClosed()) {
            channel.inboundPipeline().wakeup();
        }
    }

    private void stopWaiting() {
        Allowance allowance = waitsFor;
        if (allowance != null) {
            waitsFor = null;
            allowance.removeWaiter(waker);
        }
    }

    /** Reads up to the end of the message or of the buffer. */
    private void readMessage() {
        int from = src.position();
        while (true) {
            int available = Math.min(leftOfFrame, src.remaining());
            src.position(src.position() + available);
            leftOfFrame -= available;
            inMessage = leftOfFrame > 0 || !inLastFrame;
            if (leftOfFrame > 0 || !inMessage || src.remaining() < FRAME_HEADER) {
                passOn(from);
                return;
            }
            // The decoder rejects a frame that is shorter than its header.
            int length = Math.max(FRAME_HEADER, frameLength());
            if (request != null && announced + length > largestRequest) {
                refuseAsTooLarge(from);
            }
            announced += length;
            uncounted += length;
            leftOfFrame = length - FRAME_HEADER;
            inLastFrame = frameHas(IS_FINAL_FLAG);
            src.position(src.position() + FRAME_HEADER);
        }
    }

    private void passOn(int from) {
        ClientRequest admitted = request;
        if (admitted != null && uncounted > 0) {
            admitted.take(uncounted);
            uncounted = 0;
        }
        if (!refused) {
            int length = src.position() - from;
            decode(src.slice(from, length).position(length));
        }
    }

    /** @param bytes positioned at their end, as a buffer is after a read from the socket */
    private void decode(ByteBuffer bytes) {
        decoder.src(bytes);
        decoder.onRead();
    }

    private void refuseAsTooLarge(int from) {
        passOn(from);
        refuse(
                "the request is larger than " + gates.limits().describe(largestRequest),
                "Send fewer entries at a time and no value above max-value-bytes");
        if (announced > 0) {
            // The decoder has the first frames. An empty final frame makes it hand them over, to be dropped.
            decode(ByteBuffer.allocate(FRAME_HEADER)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putInt(FRAME_HEADER)
                    .putShort((short) IS_FINAL_FLAG));
        }
    }

    private void decoded(ClientMessage message) {
        if (kind == RequestKind.END_OF_TRANSACTION) {
            transactions.end(message);
        } else if (kind == RequestKind.IN_TRANSACTION && !refused && !transactions.add(message)) {
            refuse(
                    "the keys and values of this member's open transactions take "
                            + gates.limits().describe(gates.transactions().limit()),
                    "Roll back, and write or lock less in one transaction");
        }
        if (refused) {
            return;
        }
        ClientRequest admitted = request;
        if (admitted != null) {
            message.setConnection(admitted);
        }
        intake.accept(message);
        request = null;
    }

    private void refuse(String what, String wayOut) {
        refused = true;
        dropRequest();
        outbox.sendError(call, gates.errorFor(kind, partition, what, wayOut));
    }

    private void dropRequest() {
        ClientRequest unfinished = request;
        request = null;
        if (unfinished != null) {
            unfinished.giveBack(false);
        }
    }

    private void giveAllBack() {
        ClientRequest unfinished = request;
        if (unfinished != null) {
            unfinished.giveBack(false);
        }
        stopWaiting();
        transactions.endAll();
    }
}
