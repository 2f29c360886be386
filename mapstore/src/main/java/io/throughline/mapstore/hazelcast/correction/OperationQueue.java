package io.throughline.mapstore.hazelcast.correction;

import com.hazelcast.map.impl.operation.MapOperation;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Set;

/**
 * The queue in which the operations of one map and partition wait for each other. It tells {@link TransactionLocks} when an operation
 * arrives and when it has ended, whether with an answer or an error. Only the partition thread uses it.
 */
final class OperationQueue extends AbstractSet<MapOperation> {

    private final Set<MapOperation> operations;
    private final TransactionLocks locks;
    private final Runnable afterEach;

    /** @param operations is empty, and keeps the order of arrival */
    OperationQueue(Set<MapOperation> operations, TransactionLocks locks, Runnable afterEach) {
        this.afterEach = afterEach;
        this.operations = operations;
        this.locks = locks;
    }

    @Override
    public boolean add(MapOperation operation) {
        boolean added = operations.add(operation);
        if (added) {
            locks.arrived(operation);
        }
        return added;
    }

    /**
     * The operation stays in the queue while others are woken. One that found the queue empty would start a second runner beside the
     * one that is calling this ({@code StepRunner.start}).
     */
    @Override
    public boolean remove(Object ended) {
        if (!(ended instanceof MapOperation operation) || !operations.contains(operation)) {
            return false;
        }
        try {
            locks.ended(operation);
            afterEach.run();
        } finally {
            operations.remove(operation);
        }
        return true;
    }

    @Override
    public Iterator<MapOperation> iterator() {
        return operations.iterator();
    }

    @Override
    public int size() {
        return operations.size();
    }
}
