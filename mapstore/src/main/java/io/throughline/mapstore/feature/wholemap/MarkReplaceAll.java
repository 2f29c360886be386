package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.feature.wholemap.ReplaceAllMarks.Request;
import java.io.IOException;
import java.util.Objects;
import java.util.UUID;

/** Asks a member's {@link ReplaceAllMarks} to admit a request. It may be repeated. Members look this class up by its name, so it must not move. */
public final class MarkReplaceAll extends Operation {

    private Request request;
    private long earlier;
    private boolean admitted;

    @SuppressWarnings("NullAway.Init") // Hazelcast calls readInternal next.
    public MarkReplaceAll() {}

    MarkReplaceAll(Request request, long earlier) {
        this.request = request;
        this.earlier = earlier;
    }

    @Override
    public void run() {
        admitted = ReplaceAllMarks.of(getNodeEngine()).admit(request, earlier);
    }

    @Override
    public Object getResponse() {
        return admitted;
    }

    @Override
    protected void writeInternal(ObjectDataOutput out) throws IOException {
        out.writeString(request.call());
        out.writeInt(request.partition());
        out.writeLong(request.connection().getMostSignificantBits());
        out.writeLong(request.connection().getLeastSignificantBits());
        out.writeLong(request.id());
        out.writeLong(earlier);
    }

    @Override
    protected void readInternal(ObjectDataInput in) throws IOException {
        request = new Request(
                Objects.requireNonNull(in.readString()),
                in.readInt(),
                new UUID(in.readLong(), in.readLong()),
                in.readLong());
        earlier = in.readLong();
    }
}
