package io.throughline.spring;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.spring.Bank.NOTHING;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.table.IntentRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.context.ConfigurableApplicationContext;

/** No result outlasts its data, although an application dies in the middle of its work. The property {@code tests.seed} picks other calls. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class KilledApplicationTest {

    private static final long SEED = Long.getLong("tests.seed", 1);
    private static final int KILLS = Integer.getInteger("tests.kills", 3);

    private final GridOfOne grid = new GridOfOne();

    KilledApplicationTest() throws IOException {}

    @AfterAll
    void close() throws IOException {
        grid.close();
    }

    @Test
    void the_next_application_makes_the_evictions_of_one_that_has_died_after_its_commits() throws Exception {
        try (ConfigurableApplicationContext first = grid.run(Bank.Application.class, grid.bankArguments())) {
            Bank bank = first.getBean(Bank.class);
            LongStream.rangeClosed(1, 4).forEach(id -> bank.save(id, 1, NOTHING));
            bank.saveBranch(5, 1, NOTHING);
        }

        new BankProcess(grid, "stall 1 5").close();
        assertThat(grid.one("SELECT max(due) <= now() + ?::interval FROM throughline.eviction_intent", "10 s"))
                .isEqualTo("t");
        await().until(() -> grid.one("SELECT max(due) + ?::interval < now() FROM throughline.eviction_intent", "0 s")
                .equals("t"));

        try (ConfigurableApplicationContext next = grid.run(Bank.Application.class, grid.bankArguments())) {
            Bank bank = next.getBean(Bank.class);
            AtomicInteger misses = new AtomicInteger();

            assertThat(LongStream.rangeClosed(1, 4)
                            .map(id -> bank.find(id, misses::incrementAndGet).balance()))
                    .containsExactly(2L, 2L, 2L, 1L);
            assertThat(misses).as("the unchanged account keeps its result").hasValue(3);
            assertThat(bank.findBranch(5, NOTHING).balance()).isEqualTo(2);
        }
    }

    @Test
    void nobody_evicts_for_a_method_that_is_only_slow() throws Exception {
        try (ConfigurableApplicationContext application = grid.run(Bank.Application.class, grid.bankArguments())) {
            Bank bank = application.getBean(Bank.class);
            AtomicInteger misses = new AtomicInteger();
            bank.saveBranch(6, 1, NOTHING);
            Deadline afterLease = Deadline.after(IntentRows.LEASE.plusSeconds(4));

            bank.saveBranch(7, 1, () -> await().until(afterLease::hasPassed));

            bank.findBranch(6, misses::incrementAndGet);
            assertThat(misses).hasValue(0);
        }
    }

    @Test
    void when_two_applications_rest_every_cached_method_returns_what_the_database_has() throws Exception {
        try (ConfigurableApplicationContext survivor = grid.run(Bank.Application.class, grid.bankArguments())) {
            long start = System.currentTimeMillis();
            Random random = new Random(SEED);
            RandomBanking work = new RandomBanking(survivor, random.nextInt(), start);
            work.start();
            List<Throwable> faults;
            try {
                for (int kill = 0; kill < KILLS; kill++) {
                    try (BankProcess _ = new BankProcess(grid, "work " + random.nextInt() + " " + start)) {
                        long until = work.accounts() + random.nextInt(40, 80);
                        await().until(() -> work.accounts() > until);
                    }
                }
            } finally {
                faults = work.rest();
            }
            grid.awaitNoIntents();

            Bank bank = survivor.getBean(Bank.class);
            AtomicInteger misses = new AtomicInteger();
            List<Bank.Account> cached = new ArrayList<>();
            long accounts = work.accounts();
            for (long number = 0; number < accounts; number++) {
                cached.add(bank.find(RandomBanking.FIRST_ACCOUNT + number, misses::incrementAndGet));
                cached.add(bank.findBranch(RandomBanking.FIRST_BRANCH + number, NOTHING));
            }
            System.out.printf("Seed %d: %d of %d accounts were cached.%n", SEED, accounts - misses.get(), accounts);
            assertThat(faults).isEmpty();
            assertThat(cached)
                    .filteredOn(account -> !account.equals(bank.stored(account.id())))
                    .as("wrong results with the seed %d", SEED)
                    .isEmpty();
            assertThat(accounts - misses.get()).as("accounts that were cached").isGreaterThan(10);
        }
    }
}
