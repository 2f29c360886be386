/**
 * What several patches use: access to private fields, and the means to replace the steps of an operation.
 */
@NullMarked
package io.throughline.mapstore.hazelcast.shared;

import org.jspecify.annotations.NullMarked;
