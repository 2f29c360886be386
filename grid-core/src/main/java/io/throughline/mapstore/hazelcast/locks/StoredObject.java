package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.core.DistributedObject;

/** What Hazelcast asks of every distributed object. Thread-safe. */
abstract class StoredObject implements DistributedObject {

    final ObjectName name;
    final Register register;
    private final String service;

    StoredObject(String service, ObjectName name, Register register) {
        this.service = service;
        this.name = name;
        this.register = register;
    }

    @Override
    public final String getName() {
        return name.object();
    }

    @Override
    public final String getServiceName() {
        return service;
    }

    @Override
    public final String getPartitionKey() {
        return register.key();
    }

    @Override
    public final String toString() {
        return register.key();
    }
}
