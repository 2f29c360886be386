/**
 * Asks a running cluster for what Hazelcast's public API does not tell a client. Only commands run these classes. They are in this module
 * because its build lists and checks every use of Hazelcast's internals.
 */
@NullMarked
package io.throughline.mapstore.hazelcast.probe;

import org.jspecify.annotations.NullMarked;
