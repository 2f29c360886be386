package io.throughline.spring;

import static org.springframework.transaction.TransactionDefinition.ISOLATION_READ_COMMITTED;
import static org.springframework.transaction.TransactionDefinition.ISOLATION_REPEATABLE_READ;

import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Makes random calls of a {@link Bank}. All applications use the same few accounts at a time, and then move on to new ones. So calls
 * overlap, and no later eviction hides a wrong result. No balance that is committed is negative.
 */
final class RandomBanking {

    static final long FIRST_ACCOUNT = 1_000_000;
    static final long FIRST_BRANCH = 2_000_000;

    private static final int THREADS = 4;
    private static final int MILLIS_AN_ACCOUNT = 60;

    private final Bank bank;
    private final PlatformTransactionManager manager;
    private final long seed;
    private final long startMillis;
    private final Queue<Throwable> faults = new ConcurrentLinkedQueue<>();
    private List<Thread> threads = List.of();
    private volatile boolean rests;

    RandomBanking(ConfigurableApplicationContext application, long seed, long startMillis) {
        this.bank = application.getBean(Bank.class);
        this.manager = application.getBean(PlatformTransactionManager.class);
        this.seed = seed;
        this.startMillis = startMillis;
    }

    void start() {
        threads = IntStream.range(0, THREADS)
                .mapToObj(number -> Thread.ofPlatform().start(() -> work(new Random(seed * THREADS + number))))
                .toList();
    }

    /** Returns the failures that were not provoked. */
    List<Throwable> rest() throws InterruptedException {
        rests = true;
        for (Thread thread : threads) {
            thread.join();
        }
        return List.copyOf(faults);
    }

    /** Returns how many accounts, and how many branches, may have been used. */
    long accounts() {
        return (System.currentTimeMillis() - startMillis) / MILLIS_AN_ACCOUNT + 2;
    }

    private void work(Random random) {
        while (!rests) {
            try {
                switch (random.nextInt(10)) {
                    case 0, 1 -> transactionWithRetries(random);
                    case 2 -> ScopedValue.where(Bank.LOSES_ANSWERS, true).run(() -> loseAnAnswer(random));
                    default -> call(random, 1, true);
                }
            } catch (RuntimeException | AssertionError fault) {
                faults.add(fault);
            }
        }
    }

    private void loseAnAnswer(Random random) {
        try {
            bank.changeInTransaction(FIRST_ACCOUNT + number(random), random.nextInt(1, 1000), Bank.NOTHING);
        } catch (TransactionException _) {
            // The commit has taken effect.
        }
    }

    private void transactionWithRetries(Random random) {
        TransactionTemplate template = new TransactionTemplate(manager);
        template.setIsolationLevel(random.nextBoolean() ? ISOLATION_REPEATABLE_READ : ISOLATION_READ_COMMITTED);
        for (boolean commits = false; !commits && !rests; ) {
            int ending = random.nextInt(4);
            commits = ending > 1;
            int sign = commits ? 1 : -1;
            try {
                template.executeWithoutResult(status -> {
                    // This takes the snapshot.
                    bank.stored(0);
                    pause(random);
                    // One change at most, because two could deadlock.
                    call(random, sign, true);
                    call(random, sign, false);
                    pause(random);
                    if (ending == 0) {
                        status.setRollbackOnly();
                    } else if (ending == 1) {
                        bank.swallowAnError();
                    }
                });
            } catch (DataAccessException _) {
                // Another transaction has changed the row since the snapshot.
                commits = false;
            }
        }
    }

    /** @param sign negative if the change will be rolled back */
    private void call(Random random, int sign, boolean mayChange) {
        long account = FIRST_ACCOUNT + number(random);
        long branch = FIRST_BRANCH + number(random);
        long balance = sign * random.nextLong(1, 1000);
        Runnable step = () -> pause(random);
        Bank.Account answer = switch (random.nextInt(mayChange ? 17 : 10)) {
            case 0, 1, 2, 3, 4 -> bank.find(account, step);
            case 5, 6 -> bank.findOnce(account, step);
            case 7, 8, 9 -> bank.findBranch(branch, step);
            case 10, 11 -> bank.change(account, balance, step);
            case 12 -> bank.evictAndChange(account, balance, step);
            case 13 -> bank.changeInTransaction(account, balance, step);
            case 14, 15 -> bank.save(account, balance, step);
            default ->
                random.nextInt(20) == 0
                        ? bank.changeBranch(branch, balance, step)
                        : bank.saveBranch(branch, balance, step);
        };
        if (sign > 0 && answer.balance() < 0) {
            throw new AssertionError(answer + " was rolled back.");
        }
    }

    private long number(Random random) {
        return accounts() - 1 - random.nextInt(2);
    }

    private static void pause(Random random) {
        LockSupport.parkNanos(random.nextInt(30) * 1_000_000L);
    }
}
