package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.mapstore.hazelcast.correction.record.RunningWrites.CLOSED_FOR_NANOS;
import static io.throughline.mapstore.hazelcast.correction.record.RunningWrites.PATIENCE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RunningWritesTest {

    private final RunningWrites writes = new RunningWrites();

    @Test
    void a_partition_is_closed_until_its_migration_has_come_back_after_the_last_write() {
        writes.arrived();
        writes.turnBegins(0);
        assertThat(writes.isClosed(0)).isFalse();
        assertThat(writes.mayMigrate(1)).isFalse();

        writes.ended();

        assertThat(writes.isClosed(3)).isTrue();
        assertThat(writes.mayMigrate(4)).isTrue();
        assertThat(writes.isClosed(5)).isFalse();
    }

    @Test
    void a_partition_opens_again_if_its_migration_does_not_come_back() {
        writes.arrived();
        writes.turnBegins(0);
        writes.mayMigrate(1);

        assertThat(writes.isClosed(1 + CLOSED_FOR_NANOS)).isFalse();
    }

    @Test
    void a_migration_waits_for_the_latest_turn_but_not_for_ever() {
        writes.arrived();
        writes.turnBegins(0);
        writes.arrived();
        writes.turnBegins(10);

        assertThat(writes.mayMigrate(9 + PATIENCE_NANOS)).isFalse();
        assertThat(writes.mayMigrate(10 + PATIENCE_NANOS)).isTrue();
    }
}
