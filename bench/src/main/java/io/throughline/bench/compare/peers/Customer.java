package io.throughline.bench.compare.peers;

import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.bench.load.ledger.StampedValues;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * A row of {@link CustomerTable}. Its note is the stamped text that the other peers store as their value. The other fields follow from
 * the version in that text, so every put changes them and the proof can check them.
 */
public record Customer(
        long id,
        String name,
        String email,
        BigDecimal balance,
        int visits,
        double score,
        boolean active,
        LocalDate born,
        LocalDateTime seen,
        String note) {

    private static final LocalDate FIRST_BORN = LocalDate.of(1970, 1, 1);
    private static final LocalDateTime FIRST_SEEN = LocalDateTime.of(2026, 1, 1, 0, 0);
    private static final String NOTE = "\"note\":\"";

    public static Customer of(long id, String note) {
        int version = StampedValues.uncheckedVersion(note);
        return new Customer(
                id,
                "Customer " + version,
                version + "@example.org",
                BigDecimal.valueOf(version, 2),
                version,
                version / 4.0,
                version % 2 == 0,
                FIRST_BORN.plusDays(version % 10_000),
                FIRST_SEEN.plusSeconds(version),
                note);
    }

    /** Returns the fields in the order of the table's columns. */
    public List<Object> columns() {
        return List.of(id, name, email, balance, visits, score, active, born, seen, note);
    }

    /** None of the texts has a character that JSON escapes. */
    public HazelcastJsonValue json() {
        return new HazelcastJsonValue("{\"id\":" + id + ",\"name\":\"" + name + "\",\"email\":\"" + email
                + "\",\"balance\":" + balance + ",\"visits\":" + visits + ",\"score\":" + score + ",\"active\":"
                + active + ",\"born\":\"" + born + "\",\"seen\":\"" + DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(seen)
                + "\"," + NOTE + note + "\"}");
    }

    /** Finds the note without parsing the rest, so that the load generator does about as little for a get as it does with text. */
    public static String noteOf(HazelcastJsonValue row) {
        String json = row.getValue();
        int start = json.indexOf(NOTE) + NOTE.length();
        return json.substring(start, json.indexOf('"', start));
    }
}
