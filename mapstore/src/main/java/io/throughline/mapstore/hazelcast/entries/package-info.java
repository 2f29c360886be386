/**
 * Makes a stored map behave like one without a store. Lifetimes, answers and events concern the entries, and nobody can tell which of
 * them are in memory. The package begins at {@link EntryRecordStore}.
 */
@NullMarked
package io.throughline.mapstore.hazelcast.entries;

import org.jspecify.annotations.NullMarked;
