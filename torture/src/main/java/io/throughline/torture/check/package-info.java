/**
 * Judges what clients saw by what was promised to them. Pure: no clock, no input, no output, no state.
 *
 * <p>A call with several keys is recorded as one operation for each key. The checker assumes the following:
 *
 * <ul>
 *   <li>No write of a refused call took effect, but a stock client's {@code putAll} is refused only for one partition. An XA error that
 *       means a rollback is a refusal.
 *   <li>If an error lists its keys, each write has the outcome that the list gives it.
 *   <li>No other write comes between a read and a write in a transaction, a {@code compute} or a processor, or under a lock. Only a
 *       direct write can come between them in one {@code put}.
 *   <li>{@code removeAll} removes each key before it returns, or not at all. {@code executeOnEntries} leaves a key without a result
 *       unchanged.
 *   <li>{@code setTtl}, {@code destroy}, a rollback and a failed {@code tryLock} change no value. Neither does {@code evict}, except on a
 *       plain map.
 * </ul>
 */
@NullMarked
package io.throughline.torture.check;

import org.jspecify.annotations.NullMarked;
