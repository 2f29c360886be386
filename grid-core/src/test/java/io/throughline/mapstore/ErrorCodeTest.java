package io.throughline.mapstore;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ErrorCodeTest {

    /** The codes of version 0.2.0, in its order. Add a later release's new codes at the end. */
    private static final String[] RELEASED = {
        "KEY_TYPE",
        "KEY_INVALID",
        "VALUE_TYPE",
        "VALUE_TOO_LARGE",
        "VALUE_TEXT_INVALID",
        "VALUE_JSON_INVALID",
        "MAP_UNDECLARED",
        "OVERLOADED",
        "SHARD_UNAVAILABLE",
        "DATABASE_REFUSED",
        "ROW_LOCKED",
        "NOT_REPLICATED",
        "FENCED",
        "PARTITION_MOVED",
        "WRITE_TIMEOUT",
        "ENVELOPE_INVALID",
        "ATTEMPT_OVERTAKEN",
        "ATTEMPT_REPEATED",
        "CLOCK_SKEW",
        "CLIENT_CLOSED",
        "WRITE_ALTERED",
        "ROW_DAMAGED",
        "SCHEMA_MISSING",
        "WHOLE_MAP_REFUSED",
        "ANSWER_TOO_LARGE",
        "CALL_INCOMPLETE",
        "EXPIRY_UNSUPPORTED"
    };

    @Test
    void new_codes_go_at_the_end_so_that_released_ones_keep_their_ordinals() {
        assertThat(ErrorCode.values()).extracting(ErrorCode::name).startsWith(RELEASED);
    }
}
