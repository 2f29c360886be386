package io.throughline.spring;

import static io.throughline.localpostgres.patience.Patience.resultOf;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A {@link Bank} in a JVM of its own. Closing it kills that JVM. */
final class BankProcess implements AutoCloseable {

    private static final String READY = "The bank is ready.";

    private final Process process;

    /**
     * Returns when the application has begun its task.
     *
     * @param task either "stall", the first of three accounts and a branch, or "work", a seed and the start of the {@link RandomBanking}
     */
    BankProcess(GridOfOne grid, String task) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4",
                "-cp",
                System.getProperty("java.class.path"),
                BankProcess.class.getName(),
                task,
                "--throughline.file=" + grid.throughlineYaml()));
        command.addAll(List.of(grid.bankArguments()));
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        CompletableFuture<Boolean> ready = new CompletableFuture<>();
        Thread.ofPlatform().daemon().start(() -> follow(ready));
        try {
            var _ = resultOf(ready);
        } catch (Exception failure) {
            close();
            throw failure;
        }
    }

    private void follow(CompletableFuture<Boolean> ready) {
        try (BufferedReader output = process.inputReader()) {
            output.lines().forEach(line -> {
                System.out.println("bank: " + line);
                if (line.equals(READY)) {
                    ready.complete(true);
                }
            });
        } catch (IOException | UncheckedIOException _) {
            // The kill has closed the pipe.
        }
        ready.completeExceptionally(new IllegalStateException("The bank has ended. Its output is above."));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    static void main(String[] arguments) throws Exception {
        ConfigurableApplicationContext application = new SpringApplicationBuilder(Bank.Application.class)
                .web(WebApplicationType.NONE)
                .run(arguments);
        String[] task = arguments[0].split(" ");
        if (task[0].equals("stall")) {
            stallAfterCommits(application, Long.parseLong(task[1]), Long.parseLong(task[2]));
        } else {
            new RandomBanking(application, Long.parseLong(task[1]), Long.parseLong(task[2])).start();
        }
        System.out.println(READY);
        // The input ends if the test's JVM dies.
        var _ = System.in.read();
        Runtime.getRuntime().halt(0);
    }

    /** Changes each balance to 2, in another way, and stops each thread between the database's commit and the eviction. */
    private static void stallAfterCommits(ConfigurableApplicationContext application, long account, long branch)
            throws InterruptedException {
        Bank bank = application.getBean(Bank.class);
        CountDownLatch committed = new CountDownLatch(4);
        Runnable stall = () -> {
            committed.countDown();
            while (true) {
                LockSupport.park();
            }
        };
        Runnable stallAfterCommit =
                () -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        stall.run();
                    }
                });
        List.<Runnable>of(
                        () -> bank.change(account, 2, stall),
                        () -> bank.save(account + 1, 2, stall),
                        () -> bank.changeInTransaction(account + 2, 2, stallAfterCommit),
                        () -> bank.saveBranch(branch, 2, stall))
                .forEach(change -> Thread.ofPlatform().start(change));
        committed.await();
    }
}
