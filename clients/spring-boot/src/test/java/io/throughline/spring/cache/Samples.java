package io.throughline.spring.cache;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Classes of results, as applications write them. */
final class Samples {

    static final AtomicBoolean STRANGER_INITIALIZED = new AtomicBoolean();

    private Samples() {}

    record Item(String name, BigDecimal price) {}

    record Meeting(ZonedDateTime start, Optional<String> room) {}

    record Box<T>(T content) {}

    record Secret(String user, @JsonIgnore String token) {}

    record Ledger(long id, Payment first, List<Payment> rest, Map<String, Object> notes, Optional<Payment> last) {}

    @SuppressWarnings("ArrayRecordComponent") // The point is that its equals is useless.
    record Attachment(byte[] bytes, Payment[] payments) {}

    /** Has no equals, like its subclass. */
    static class Payment {
        public int cents = 100;
    }

    static class Refund extends Payment {
        public String reason = "late";
    }

    sealed interface Shape {}

    record Circle(double radius) implements Shape {}

    enum Corner implements Shape {
        SHARP,
        ROUND {}
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    interface Method {}

    record Card(String holder, Map<String, Object> limits) implements Method {}

    /** Jackson sees no property for the counter. */
    static class Counter {
        private long count;
        public String unit = "calls";

        Counter increment() {
            count++;
            return this;
        }

        long count() {
            return count;
        }
    }

    /** Is equal to its copy even when that has lost a field. */
    static final class Account {
        public long id = 7;

        @JsonIgnore
        public @Nullable String owner;

        public transient int hash;

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Account account && account.id == id;
        }

        @Override
        public int hashCode() {
            hash = Long.hashCode(id);
            return hash;
        }
    }

    static class Page extends ArrayList<String> {
        public int total;
    }

    static class Loop {
        public Loop next = this;
    }

    /** A class that no method returns. */
    static class Stranger {
        static {
            STRANGER_INITIALIZED.set(true);
        }
    }
}
