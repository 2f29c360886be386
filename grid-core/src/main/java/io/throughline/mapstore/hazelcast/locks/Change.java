package io.throughline.mapstore.hazelcast.locks;

/** What a call makes of an object's state, and what it returns. */
record Change<R>(String state, R result) {}
