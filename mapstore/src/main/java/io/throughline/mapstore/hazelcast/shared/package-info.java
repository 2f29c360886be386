/** What several patches use: their states, the arguments and errors of a store, and the means to replace the steps of an operation. */
@NullMarked
package io.throughline.mapstore.hazelcast.shared;

import org.jspecify.annotations.NullMarked;
