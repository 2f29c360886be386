package io.throughline.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.hazelcast4.HazelcastLockProvider;

/** ShedLock, which keeps a lock as an entry of a map. */
final class JobLocks implements Library {

    private final HazelcastLockProvider locks;

    JobLocks(HazelcastInstance hazelcast) {
        locks = new HazelcastLockProvider(hazelcast);
    }

    @Override
    public void firstUse() {
        assertThat(lock("running")).isPresent();
        assertThat(lock("running")).isEmpty();
        lock("finished").orElseThrow().unlock();
    }

    @Override
    public void afterIdleSeconds() {
        assertThat(lock("running")).isEmpty();
        lock("finished").orElseThrow().unlock();
    }

    @Override
    public void afterRestart(boolean stored) {
        assertThat(lock("running").isEmpty())
                .as("the lock of an interrupted job is still held")
                .isEqualTo(stored);
        assertThat(lock("finished")).isPresent();
    }

    private Optional<SimpleLock> lock(String job) {
        return locks.lock(new LockConfiguration(Instant.now(), job, Duration.ofHours(1), Duration.ZERO));
    }
}
