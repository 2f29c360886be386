package io.throughline.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClientOfflineException;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.spi.exception.TargetDisconnectedException;
import io.throughline.cli.client.Failure.WriteStatus;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class FailureTest {

    @Test
    void the_code_in_the_message_tells_what_became_of_a_write() {
        Failure refused = Failure.of(new HazelcastException("[REFUSED VALUE_TOO_LARGE] put of key 'a' …\nmore"));
        assertThat(refused.outcome()).isEqualTo(WriteStatus.REFUSED);
        assertThat(refused.code()).isEqualTo("VALUE_TOO_LARGE");
        assertThat(refused.message()).isEqualTo("[REFUSED VALUE_TOO_LARGE] put of key 'a' …");

        Failure unknown = Failure.of(new CompletionException(new HazelcastException("[UNKNOWN WRITE_TIMEOUT] put …")));
        assertThat(unknown.outcome()).isEqualTo(WriteStatus.UNKNOWN);
        assertThat(unknown.toWriteFailed("put", new HazelcastException("")).exitCode())
                .isEqualTo(ExitCode.UNKNOWN);
    }

    @Test
    void whatever_hazelcast_throws_by_itself_may_have_come_after_the_store() {
        assertThat(Failure.of(new TargetDisconnectedException("gone")).outcome())
                .isEqualTo(WriteStatus.UNKNOWN);
        assertThat(Failure.of(new HazelcastClientOfflineException()).outcome()).isEqualTo(WriteStatus.REFUSED);
    }

    @Test
    void a_read_without_an_answer_has_stored_nothing() {
        TargetDisconnectedException gone = new TargetDisconnectedException("gone");

        assertThat(Failure.of(gone).toWriteFailed("put of key 'a'", gone))
                .hasMessageContainingAll("put of key 'a'", "gone", "may take effect")
                .extracting(CommandFailed::exitCode)
                .isEqualTo(ExitCode.UNKNOWN);
        assertThat(Failure.of(gone).toReadFailed("get of key 'a'", gone))
                .hasMessageContainingAll("get of key 'a'", "gone", "Try again")
                .extracting(CommandFailed::exitCode)
                .isEqualTo(ExitCode.REFUSED);
    }

    @Test
    void a_row_that_postgresql_rejects_is_at_fault_but_not_for_a_missing_right_or_table() {
        for (String outcome : List.of("REFUSED", "UNKNOWN")) {
            assertThat(List.of("23514", "22001", "P0001", "P0002", "42501", "42P01"))
                    .filteredOn(state -> Failure.of(new HazelcastException("[" + outcome
                                    + " DATABASE_REFUSED] put: PostgreSQL refused it with SQLState " + state + ": no"))
                            .entryIsAtFault())
                    .containsExactly("23514", "22001", "P0001", "P0002");
        }
    }

    @Test
    void only_a_bad_key_or_value_is_the_entrys_own_fault() {
        assertThat(Failure.of(new HazelcastException("[REFUSED KEY_INVALID] x")).entryIsAtFault())
                .isTrue();
        assertThat(Failure.of(new HazelcastException("[REFUSED OVERLOADED] x")).entryIsAtFault())
                .isFalse();
        assertThat(Failure.of(new HazelcastException("[REFUSED SHARD_UNAVAILABLE] x"))
                        .entryIsAtFault())
                .isFalse();
    }
}
