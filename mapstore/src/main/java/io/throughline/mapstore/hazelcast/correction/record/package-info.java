/** Corrections of the steps by which an operation reads and changes a record. They begin at {@link GridRecordStore}. */
@NullMarked
package io.throughline.mapstore.hazelcast.correction.record;

import org.jspecify.annotations.NullMarked;
