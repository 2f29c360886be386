package io.throughline.mapstore.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.UnknownOutcomeException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class CodedMessageTest {

    @Test
    void what_an_exception_says_is_read_from_another_that_carries_its_message() {
        String message = "[UNKNOWN WRITE_TIMEOUT] put of\nkey";
        assertThat(new UnknownOutcomeException(ErrorCode.WRITE_TIMEOUT, "put of\nkey", null))
                .hasMessage(message);

        CodedMessage coded = CodedMessage.of(new CompletionException(new IllegalStateException("com.x.Y: " + message)))
                .orElseThrow();

        assertThat(coded).isEqualTo(new CodedMessage(false, "WRITE_TIMEOUT", "put of\nkey"));
        assertThat(coded).hasToString(message);
    }

    @Test
    void errors_of_others_have_no_code() {
        assertThat(CodedMessage.of(new IllegalStateException())).isEmpty();
        assertThat(CodedMessage.of(new IllegalStateException("[REFUSED] by someone")))
                .isEmpty();
    }
}
