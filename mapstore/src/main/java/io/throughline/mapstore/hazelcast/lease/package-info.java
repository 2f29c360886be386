/** The lease between members, with which they replace a silent one. {@link Ledger} has the rules, and {@link MemberLease} runs them. */
@NullMarked
package io.throughline.mapstore.hazelcast.lease;

import org.jspecify.annotations.NullMarked;
