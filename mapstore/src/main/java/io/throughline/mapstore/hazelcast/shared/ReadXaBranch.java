package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.spi.impl.SerializableList;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.transaction.impl.xa.SerializableXID;
import com.hazelcast.transaction.impl.xa.XAService;
import com.hazelcast.transaction.impl.xa.XATransaction;
import com.hazelcast.transaction.impl.xa.XATransactionDTO;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Asks the owner of an XA branch for its prepared parts. Members look this class up by its name, so it must not move. */
public final class ReadXaBranch extends Operation {

    private SerializableXID xid;
    private final List<Data> parts = new ArrayList<>();

    public ReadXaBranch() {
        this(new SerializableXID());
    }

    public ReadXaBranch(SerializableXID xid) {
        this.xid = xid;
    }

    /** The service has no getter. Only this partition's thread changes the branch, so it can be taken out and put back. */
    @Override
    public void run() {
        XAService service = getService();
        List<XATransaction> found = service.removeTransactions(xid);
        if (found != null) {
            found.forEach(service::putTransaction);
            found.forEach(part -> parts.add(getNodeEngine().toData(new XATransactionDTO(part))));
        }
    }

    @Override
    public Object getResponse() {
        return new SerializableList(parts);
    }

    @Override
    protected void writeInternal(ObjectDataOutput out) throws IOException {
        out.writeObject(xid);
    }

    @Override
    protected void readInternal(ObjectDataInput in) throws IOException {
        xid = in.readObject();
    }
}
