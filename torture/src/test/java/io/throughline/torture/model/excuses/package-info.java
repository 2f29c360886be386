/**
 * A model of excused backups, for one key. It has two puts and up to two shards, or one put and two backups.
 *
 * <p>The owner may excuse any backup at any time, and goes on after it has been removed. Backups, claims and their answers may be late or
 * lost. The partition may be handed over or promoted twice.
 *
 * <p>The model calls none of the product's code. It assumes that fences work as {@code ModelTest} shows, that all clocks run at the same
 * rate, and that no entry's own time to live is longer than the backup timeout.
 */
@NullMarked
package io.throughline.torture.model.excuses;

import org.jspecify.annotations.NullMarked;
