/**
 * A model of the lease that keeps an entry in memory beyond its time to live (TTL), for one key on one member.
 *
 * <p>A state is a set of facts. There is no clock: "one TTL passes" and "the retention passes" are steps, which may come between any two
 * others. Loads, stores and polls take three steps each, so both the request and the answer can be late. Writes and faults can repeat
 * without limit, except for the failover, which happens once. The <i>barrier</i> is the operation that begins a lease by dropping the
 * partition's entries.
 *
 * <p>The model calls none of the product's code. It makes these assumptions:
 *
 * <ul>
 *   <li>Fences, epochs and backups work as {@code ModelTest} shows. An entry that a member receives keeps its own TTL. The product is
 *       stricter, and drops such entries when it gains the partition.
 *   <li>Every load and store runs in its partition's queue.
 *   <li>A member that loses the majority is replaced no sooner than one TTL later. After a lost link between two members it is replaced at
 *       once, and only bounded staleness is checked.
 *   <li>A deposed primary can still answer queries, but cannot commit on a quorum.
 *   <li>An old row that a member loads from a deposed primary counts as replaced at the time of the load. The model thus shows that the
 *       lease does not prolong such a row. Nothing bounds its real age as long as both the feed and the loads reach that server.
 *   <li>Heartbeats, notes in the sequence and catalog checks take one step, so the product must date them by when it sent them.
 *   <li>The catalog check runs on the feed's connection, and a poll reads the changes, the fence and the heartbeat in one snapshot.
 *   <li>The clocks of the member and the server run at the same rate, and half the retention is longer than the TTL.
 * </ul>
 *
 * <p>The model does not cover a batch whose callers have given up while its lane still waits. {@code MemberOfFeed} keeps the barrier back
 * until that batch has ended.
 */
@NullMarked
package io.throughline.torture.model.lease;

import org.jspecify.annotations.NullMarked;
