/**
 * A model of the queued writes that share one commit, for one key.
 *
 * <p>It tries every sequence of sets, puts, processors, gets, invalid sets and deletes, and every way to divide it into runs. The entry may
 * leave memory between any two steps. Every search runs with and without combining, against the same properties. A write with an unknown
 * outcome may take effect at any place or never.
 *
 * <p>{@code AttemptsModel} has three resilient puts, and a row that remembers two ids. One delivery may be repeated.
 *
 * <p>The model calls none of the product's code. It assumes that fences and backups work as {@code ModelTest} shows, so owner and backup
 * are one memory, and a lost batch commits at once or never. Its processors always write, and do not call their map. Hazelcast turns each
 * call away at most once.
 */
@NullMarked
package io.throughline.torture.model.combining;

import org.jspecify.annotations.NullMarked;
