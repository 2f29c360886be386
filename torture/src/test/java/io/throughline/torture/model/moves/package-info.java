/**
 * A model of a partition's move between two shards, for one key.
 *
 * <p>Every search has a member with delayed batches and loads, a direct client, and a mover that may stall or die at each step. A
 * {@code Scenario} adds a hand-over, a fence, a registration, failovers that undo visible commits, or more movers. The number of reads and
 * writes has no bound. Whenever neither shard serves, the partition's owner must be able to finish the move alone.
 *
 * <p>The model calls the product's {@code Placement}, and has its own rules for the rest. It assumes that writes, claims and members'
 * changes of writer rows are durable when they become visible, and that nobody reaches a deposed primary. It leaves out memory, lost
 * answers, reads from standbys, a copy that is resumed, restores, the mover's advisory locks, and enabling, adding or removing shards.
 */
@NullMarked
package io.throughline.torture.model.moves;

import org.jspecify.annotations.NullMarked;
