/**
 * A model of fencing and attempts for one key. Every interleaving within the {@code Bounds} is searched, with all mechanisms and with each
 * taken out. The model has these parts:
 *
 * <ul>
 *   <li>An owner and its backup, and in one scenario a third member. A member runs one store or load at a time. The owner may stall and
 *       resume, be killed, be removed, or hand the partition over. Hazelcast then runs the unfinished operations again on the new owner.
 *   <li>A shard with the key's row, the writer rows, and a standby that lags. A batch locks its writer row in one step, and commits in a
 *       later one.
 *   <li>Two or three stock and resilient clients, with attempts, timeouts, retries, cutoffs, seals, receipts, evictions and overlays.
 * </ul>
 *
 * <p>Any message may arrive next, or never. Entries expire and timeouts fire at any time. A statement whose connection was lost may still
 * run later. So a stock client's put with an unknown outcome may be stored until its member is fenced. A fallback fences nobody, so the
 * batch of a killed member can overwrite a fallback that was acknowledged in the meantime.
 *
 * <p>Where the product decides in Java, the model calls its code: {@code Verdict}, {@code Copies}, {@code Duties},
 * {@code LoadStatement.Reply}, {@code BatchFailures} and {@code MemberAnswer}. Where it decides in SQL, the model has {@code RowRules},
 * which {@code RowAgreementTest} compares with the real statements. The model makes three assumptions:
 *
 * <ul>
 *   <li>An answer reaches its client at once or never.
 *   <li>The primary is never replaced. A failover keeps every acknowledged write, because those are on the quorum.
 *   <li>The entries of a stalled member have expired by the time it is removed.
 * </ul>
 */
@NullMarked
package io.throughline.torture.model;

import org.jspecify.annotations.NullMarked;
