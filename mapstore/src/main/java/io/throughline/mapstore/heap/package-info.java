/**
 * Counts the bytes that entries, requests, loads and answers hold in a member's heap, and decides what has to wait or is refused
 * (docs/operations/members.md#when-memory-is-short). {@code HeapGuard} connects it to Hazelcast.
 */
@NullMarked
package io.throughline.mapstore.heap;

import org.jspecify.annotations.NullMarked;
