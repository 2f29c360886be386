/**
 * A model of one client whose direct writes share commits.
 *
 * <p>Each put begins with an attempt or behind an open breaker, and may fall back at any time. Its attempt may reach the row at any time
 * too. A put that was skipped counts as durable if another write of its key was stored during its call.
 *
 * <p>The model calls the product's {@code Verdict} and {@code Copies}. It uses {@code RowRules}, with rows that remember one operation. A
 * batch is one step, so the order of its statements and locks is not modelled. Neither are removes, rows that fail, or keys that leave the
 * overlay.
 */
@NullMarked
package io.throughline.torture.model.batches;

import org.jspecify.annotations.NullMarked;
