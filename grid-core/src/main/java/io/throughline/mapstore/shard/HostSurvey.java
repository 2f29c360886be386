package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the other hosts of a shard for their {@link HostHistory}, each on a thread of its own. Thread-safe.
 *
 * <p>An answer serves for a second, so the connections that fill a pool share it. A host is awaited for at most two seconds, and not at
 * all once most hosts have confirmed the primary. A host that was silent the last time is asked again, but not awaited. Its answer counts
 * as soon as it comes.
 */
final class HostSurvey {

    private static final Logger log = LoggerFactory.getLogger(HostSurvey.class);

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A host that fails only after this long has run into a timeout. */
    private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The source's own timeout may be made for the slow statements of a migration. */
    private static final int QUERY_MILLIS = 5_000;

    /** The latest question to one host. The survey's lock guards it. */
    private static final class Question {
        private final long asked = System.nanoTime();
        private long closed;
        private boolean open = true;
        private boolean silent;
        private @Nullable HostHistory answer;
    }

    private final ShardConfig shard;
    private final Function<HostAndPort, DataSource> sources;
    private final Map<HostAndPort, Question> questions = new HashMap<>();

    // A monitor would pin a virtual thread while it waits.
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition answered = lock.newCondition();

    HostSurvey(ShardConfig shard, Function<HostAndPort, DataSource> sources) {
        this.shard = shard;
        this.sources = sources;
    }

    boolean hasOneHost() {
        return shard.hosts().size() == 1;
    }

    /**
     * Returns the histories of the hosts beside this primary that have told theirs.
     *
     * @param replaced a host that is known to be a former primary. A failover must not wait for it.
     */
    Map<HostAndPort, HostHistory> beside(HostAndPort primary, HostHistory history, @Nullable HostAndPort replaced)
            throws InterruptedException {
        lock.lock();
        try {
            List<HostAndPort> others =
                    shard.hosts().stream().filter(host -> !host.equals(primary)).toList();
            Map<HostAndPort, Question> asked = new HashMap<>();
            others.forEach(host -> asked.put(host, ask(host)));
            Question ofReplaced = asked.get(replaced);
            if (ofReplaced != null && ofReplaced.open) {
                ofReplaced.silent = true;
            }
            while (true) {
                Map<HostAndPort, HostHistory> answers = new HashMap<>();
                long wait = 0;
                for (Map.Entry<HostAndPort, Question> each : asked.entrySet()) {
                    Question question = each.getValue();
                    if (question.answer != null) {
                        answers.put(each.getKey(), question.answer);
                    } else if (question.open && !question.silent) {
                        wait = Math.max(wait, question.asked + PATIENCE_NANOS - System.nanoTime());
                    }
                }
                if (wait == 0 || history.leadsMostOf(shard.hosts().size(), answers.values())) {
                    return answers;
                }
                var unused = answered.awaitNanos(wait);
            }
        } finally {
            lock.unlock();
        }
    }

    private Question ask(HostAndPort host) {
        Question last = questions.get(host);
        if (last != null && (last.open || System.nanoTime() - last.closed < FRESH_NANOS)) {
            return last;
        }
        Question next = new Question();
        next.silent = last != null && last.silent;
        questions.put(host, next);
        Daemons.start("throughline-" + shard.name() + "-connect", () -> answer(host, next));
        return next;
    }

    private void answer(HostAndPort host, Question question) {
        HostHistory answer = null;
        try (Connection connection = sources.apply(host).getConnection()) {
            connection.setNetworkTimeout(Runnable::run, QUERY_MILLIS);
            answer = HostHistory.of(connection).orElse(null);
        } catch (SQLException | RuntimeException failure) {
            log.debug("{} has not told its timeline: {}", host, failure.toString());
        } finally {
            close(question, answer);
        }
    }

    private void close(Question question, @Nullable HostHistory answer) {
        lock.lock();
        try {
            question.open = false;
            question.closed = System.nanoTime();
            question.answer = answer;
            question.silent = answer == null && question.closed - question.asked >= SILENT_NANOS;
            answered.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
