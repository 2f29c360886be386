/**
 * A model of the lease between members. The oldest member A and the members B and J judge the member X, and two members are a majority.
 *
 * <p>A judge may condemn X at any time, so safety does not depend on when it suspects X. Any beat that was ever sent may arrive at any time
 * or never, and any member may pause. J may join, B may be removed and keep running, and a member without the lease may come and go.
 *
 * <p>The model calls none of the product's code. It assumes that all clocks run at the same rate, that only A admits members, and that a
 * judge learns of an expulsion before it would pardon X. {@code LedgerTest} runs the real rules with more members and unequal clocks.
 */
@NullMarked
package io.throughline.torture.model.expulsion;

import org.jspecify.annotations.NullMarked;
