package io.throughline.mapstore.hazelcast.lease;

import static io.throughline.mapstore.hazelcast.lease.SimulatedCluster.TICK;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.hazelcast.lease.Ledger.Listed;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All times are simulated. {@link SimulatedCluster} checks safety at every tick. For a longer search, set {@code -Dledger.seeds}. */
class LedgerTest {

    private static final int PATIENCE = 20;
    private static final int SOON = (PATIENCE + 7) * TICK;
    private static final int LONG = 10_000;
    private static final int AFTER_PARDON = 40_000;

    private static SimulatedCluster cluster(int size, int majority) {
        SimulatedCluster cluster = new SimulatedCluster(size, majority);
        for (int member = 0; member < size; member++) {
            cluster.join(true, PATIENCE);
        }
        cluster.run(1_000);
        assertThat(cluster.listedWithoutLease()).isEmpty();
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void one_frozen_member_of_three_is_expelled_soon(int frozen) {
        SimulatedCluster cluster = cluster(3, 2);
        cluster.pause(frozen, LONG);

        assertExpelsSoon(cluster, frozen);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void two_frozen_members_of_five_are_expelled_soon(int frozen) {
        SimulatedCluster cluster = cluster(5, 3);
        cluster.pause(frozen, LONG);
        cluster.pause(1, LONG);

        assertExpelsSoon(cluster, frozen, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void no_successor_waits_for_an_expelled_member(int size) {
        SimulatedCluster cluster = cluster(size, size / 2 + 1);
        cluster.pause(1, LONG);
        assertExpelsSoon(cluster, 1);

        assertThat(cluster.listed()).allMatch(successor -> cluster.waitOf(successor, 1) == 0);
    }

    @Test
    void the_successors_of_a_member_that_nobody_has_released_wait_until_its_lease_is_over() {
        SimulatedCluster cluster = cluster(3, 2);
        cluster.remove(1);
        assertThat(cluster.holdsLease(1)).isTrue();

        while (cluster.holdsLease(1)) {
            assertThat(cluster.listed()).allMatch(successor -> cluster.waitOf(successor, 1) > 0);
            cluster.run(10);
        }

        cluster.run(7 * TICK);
        assertThat(cluster.listed()).allMatch(successor -> cluster.waitOf(successor, 1) == 0);
    }

    @Test
    void beside_a_member_that_does_not_beat_no_lease_shortens_the_wait() {
        SimulatedCluster cluster = cluster(3, 2);
        int stock = cluster.join(true, 0);
        cluster.run(1_000);

        assertThat(List.of(cluster.waitOf(0, 1), cluster.waitOf(0, stock)))
                .containsOnly(SimulatedCluster.TICKS_WITHOUT_LEASE * TICK);
    }

    @Test
    void a_member_whose_bytes_arrive_is_expelled_only_when_they_end() {
        SimulatedCluster cluster = cluster(3, 2);
        cluster.sendMuch(1, LONG);
        assertAllRecover(cluster);

        cluster.pause(1, 2 * LONG);
        cluster.sendMuch(1, LONG);
        cluster.run(LONG);
        assertThat(cluster.expelled()).isEmpty();
        assertExpelsSoon(cluster, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_member_that_hangs_is_expelled_although_it_beats_and_even_beside_a_leaving_one(int hung) {
        SimulatedCluster cluster = cluster(3, 2);
        cluster.announce(2, hung == 0 ? Standing.SERVING : Standing.LEAVING);
        cluster.announce(hung, Standing.HUNG);

        assertExpelsSoon(cluster, hung);
    }

    @Test
    void a_hang_of_all_members_leaves_a_majority_with_its_lease() {
        SimulatedCluster cluster = cluster(3, 2);
        cluster.listed().forEach(member -> cluster.announce(member, Standing.HUNG));
        cluster.run(AFTER_PARDON);

        assertThat(cluster.listed()).hasSize(2);
        assertThat(cluster.listedWithoutLease()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_leaving_member_lets_nobody_be_expelled_whom_the_rest_needs_and_waits_for_it(int leaving) {
        SimulatedCluster cluster = cluster(3, 2);
        cluster.announce(leaving, Standing.LEAVING);
        assertThat(cluster.isNeeded(leaving)).isFalse();
        cluster.pause(2, LONG);
        cluster.run(SOON);
        assertThat(cluster.isNeeded(leaving)).isTrue();

        assertAllRecover(cluster);
        assertThat(cluster.isNeeded(leaving)).isFalse();
    }

    @Test
    void a_frozen_member_of_five_is_expelled_beside_a_leaving_one() {
        SimulatedCluster cluster = cluster(5, 3);
        cluster.announce(0, Standing.LEAVING);
        cluster.pause(2, LONG);

        assertExpelsSoon(cluster, 2);
        assertThat(cluster.isNeeded(0)).isFalse();
    }

    @Test
    void whenever_a_member_begins_to_leave_a_pause_ends_with_a_majority_that_holds_the_lease() {
        for (int delay = 1_500; delay < SOON; delay += 20) {
            SimulatedCluster cluster = cluster(3, 2);
            cluster.pause(2, SOON + 1_000);
            cluster.run(delay);
            cluster.announce(0, Standing.LEAVING);
            cluster.run(2 * SOON);

            if (!cluster.isNeeded(0)) {
                cluster.kill(0);
                cluster.run(SOON);
            }
            assertThat(cluster.listed()).as("after %d ms", delay).hasSize(2);
            assertThat(cluster.listedWithoutLease()).as("after %d ms", delay).isEmpty();
        }
    }

    @Test
    void a_member_is_needed_until_a_lost_one_is_replaced_or_the_rest_leaves_too() {
        SimulatedCluster cluster = cluster(3, 2);
        cluster.kill(2);
        cluster.run(LONG);
        assertThat(cluster.isNeeded(0)).isTrue();

        cluster.announce(1, Standing.LEAVING);
        cluster.run(1_000);
        assertThat(cluster.isNeeded(0)).isFalse();
        assertThat(cluster.isNeeded(1)).isTrue();

        cluster.join(true, PATIENCE);
        cluster.run(1_000);
        assertThat(cluster.isNeeded(1)).isFalse();
    }

    @Test
    void a_member_is_needed_as_soon_as_its_list_has_lost_another() {
        SimulatedCluster cluster = cluster(3, 2);
        cluster.kill(2);

        assertThat(cluster.isNeeded(0)).isTrue();
    }

    @Test
    void a_member_without_a_majority_is_not_needed_for_one() {
        SimulatedCluster cluster = cluster(3, 2);
        cluster.kill(1);
        cluster.pause(2, LONG);
        cluster.run(SOON);

        assertThat(cluster.isNeeded(0)).isFalse();
    }

    @Test
    void members_that_leave_one_after_the_other_do_not_wait_for_a_surplus_one() {
        SimulatedCluster cluster = cluster(4, 2);
        cluster.kill(3);
        cluster.run(1_000);
        for (int member = 0; member < 3; member++) {
            cluster.announce(member, Standing.LEAVING);
            cluster.run(1_000);
            assertThat(cluster.isNeeded(member)).isFalse();
            cluster.kill(member);
        }
    }

    @Test
    void each_member_gets_the_patience_that_it_asks_for() {
        SimulatedCluster cluster = cluster(2, 2);
        int patient = cluster.join(true, 110);
        cluster.run(1_000);
        cluster.pause(patient, 2 * LONG);
        cluster.run(LONG);
        assertThat(cluster.expelled()).isEmpty();

        assertExpelsSoon(cluster, patient);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void a_pause_of_most_or_all_members_expels_nobody(int paused) {
        SimulatedCluster cluster = cluster(3, 2);
        for (int member = 0; member < paused; member++) {
            cluster.pause(member, LONG + member * 500);
        }

        assertAllRecover(cluster);
    }

    @Test
    void a_cut_of_all_links_expels_nobody() {
        SimulatedCluster cluster = cluster(5, 3);
        cluster.listed().forEach(from -> cluster.listed().forEach(to -> cluster.cut(from, to, LONG)));
        cluster.run(SOON);
        assertThat(cluster.listedWithoutLease()).hasSize(5);

        assertAllRecover(cluster);
    }

    @Test
    void nobody_is_expelled_until_the_member_without_the_lease_has_left() {
        SimulatedCluster cluster = cluster(3, 2);
        int earlier = cluster.join(true, 0);
        cluster.run(1_000);
        cluster.pause(1, LONG);
        assertAllRecover(cluster);

        cluster.kill(earlier);
        cluster.run(SOON);
        cluster.pause(1, LONG);
        assertExpelsSoon(cluster, 1);
    }

    @Test
    void the_only_member_that_beats_is_exempt() {
        SimulatedCluster cluster = new SimulatedCluster(0, 2);
        cluster.join(true, 0);
        cluster.join(true, 0);
        cluster.join(true, PATIENCE);

        assertAllRecover(cluster);
    }

    @Test
    void two_members_serve_again_if_the_third_dies_in_the_middle_of_an_expulsion() {
        for (int death = PATIENCE * TICK; death < SOON; death += TICK / 2) {
            SimulatedCluster cluster = cluster(3, 2);
            cluster.pause(2, LONG);
            cluster.run(death);
            if (cluster.expelled().isEmpty()) {
                cluster.kill(0);
                assertAllRecover(cluster);
            }
        }
    }

    @Test
    void a_member_is_not_expelled_while_a_removed_one_may_renew_its_lease() {
        SimulatedCluster cluster = cluster(4, 2);
        for (int near = 0; near < 2; near++) {
            cluster.cut(near, 2, LONG);
            cluster.cut(2, near, LONG);
        }
        cluster.remove(3);

        assertAllRecover(cluster);
    }

    @Test
    void a_release_expels_only_if_it_is_recent_and_the_member_is_not_exempt() {
        assertThat(expelsAfterRelease(true, TICK)).isTrue();
        assertThat(expelsAfterRelease(true, AFTER_PARDON)).isFalse();
        assertThat(expelsAfterRelease(false, TICK)).isFalse();
    }

    private static boolean expelsAfterRelease(boolean expellable, int pause) {
        UUID self = new UUID(0, 0);
        UUID other = new UUID(0, 1);
        UUID silent = new UUID(0, 2);
        List<Listed> list = Stream.of(self, other, silent)
                .map(id -> new Listed(id, true, PATIENCE))
                .toList();
        Ledger ledger = new Ledger(self, 2, 1_800, SimulatedCluster.TICKS_WITHOUT_LEASE);
        ledger.tick(1, list);
        ledger.receive(new Beat(silent, self, 1, 1, expellable, Set.of(), Set.of(), Standing.SERVING));
        for (int now = TICK; now <= SOON; now += TICK) {
            ledger.tick(now, list);
        }
        ledger.receive(new Beat(other, self, 1, SOON, true, Set.of(silent), Set.of(silent), Standing.SERVING));
        return ledger.tick((long) SOON + pause, list).expel().contains(silent);
    }

    @Test
    void random_faults_break_no_rule_and_leave_no_listed_member_without_a_lease() {
        int seeds = Integer.getInteger("ledger.seeds", 100);
        int expulsions = 0;
        for (int seed = 0; seed < seeds; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int size = random.nextInt(3, 8);
            int majority = (random.nextInt(3) == 0 ? random.nextInt(3, size + 1) : size) / 2 + 1;
            SimulatedCluster cluster = new SimulatedCluster(seed, majority);
            for (int member = 0; member < size; member++) {
                cluster.join(
                        member < 3 || member < majority || random.nextInt(5) > 0,
                        random.nextInt(4) == 0 ? 35 : PATIENCE);
            }
            cluster.run(1_000);
            for (int fault = 0; fault < 20; fault++) {
                injectFault(cluster, majority, random);
                cluster.run(random.nextInt(1_200));
            }
            cluster.run(AFTER_PARDON + LONG);

            assertThat(cluster.listedWithoutLease())
                    .as("members without a lease, with the seed %d", seed)
                    .isEmpty();
            expulsions += cluster.expelled().size();
        }
        assertThat(expulsions).isGreaterThan(seeds / 4);
    }

    private static void injectFault(SimulatedCluster cluster, int majority, SplittableRandom random) {
        List<Integer> listed = cluster.listed();
        int member = listed.get(random.nextInt(listed.size()));
        int millis = random.nextInt(1_000, 5_000);
        int kind = random.nextInt(12);
        if (kind == 0 && listed.size() < 7) {
            cluster.join(true, random.nextInt(3) == 0 ? 0 : PATIENCE);
        } else if (kind == 1 && cluster.voters() > majority) {
            cluster.kill(member);
        } else if (kind < 4) {
            cluster.pause(member, millis);
        } else {
            for (int other : listed) {
                if (random.nextInt(3) > 0) {
                    cluster.cut(member, other, millis);
                }
                if (random.nextInt(4) == 0) {
                    cluster.cut(other, member, millis);
                }
            }
        }
    }

    private static void assertExpelsSoon(SimulatedCluster cluster, Integer... frozen) {
        cluster.run(SOON);
        assertThat(cluster.expelled()).containsExactlyInAnyOrder(frozen);
        assertThat(cluster.listedWithoutLease()).isEmpty();
        cluster.run(AFTER_PARDON);
        assertThat(cluster.expelled())
                .as("after the frozen members have resumed")
                .containsExactlyInAnyOrder(frozen);
    }

    private static void assertAllRecover(SimulatedCluster cluster) {
        cluster.run(AFTER_PARDON);
        assertThat(cluster.expelled()).isEmpty();
        assertThat(cluster.listedWithoutLease()).isEmpty();
    }
}
