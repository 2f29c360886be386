/** Lets stock clients get the cluster view, which is the member list and the partition table, from several members. */
@NullMarked
package io.throughline.mapstore.hazelcast.view;

import org.jspecify.annotations.NullMarked;
