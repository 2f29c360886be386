/**
 * The places where Throughline's code enters Hazelcast's. Only this package overwrites Hazelcast's private fields, and each field has one
 * owner here. A hook knows where to plug in, and nothing about what is plugged in.
 *
 * <p>One thread sets the hooks before the member joins. Each method that declares a {@link ReflectiveOperationException} throws it if this
 * Hazelcast has other fields than 5.7.0.
 */
@NullMarked
package io.throughline.mapstore.hazelcast.hook;

import org.jspecify.annotations.NullMarked;
