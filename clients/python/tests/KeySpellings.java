import io.throughline.mapstore.CompositeKey;
import io.throughline.mapstore.config.TableShape.BaseType;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.KeyPart;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.row.CompositeKeys;
import io.throughline.mapstore.row.InvalidRowException;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Java's side of test_composite_keys.py. Each line has a verb, the kinds of a key's columns, and texts. Texts travel as hexadecimal UTF-16,
 * so that they may hold line breaks and lone surrogates.
 */
public class KeySpellings {

    public static void main(String[] arguments) {
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII))
                .lines()
                .map(line -> answer(line.split("\t", -1)))
                .map(text -> text.chars()
                        .mapToObj(unit -> HexFormat.of().toHexDigits((char) unit))
                        .collect(Collectors.joining()))
                .forEach(System.out::println);
    }

    private static String answer(String[] fields) {
        List<Kind> kinds =
                Arrays.stream(fields[1].split(",")).map(Kind::valueOf).toList();
        if (fields[0].equals("spell")) {
            return CompositeKey.of(IntStream.range(0, kinds.size())
                    .mapToObj(index -> part(kinds.get(index), decoded(fields[2 + index])))
                    .toArray());
        }
        CompositeKeys keys = new CompositeKeys(kinds.stream()
                .map(kind -> new KeyPart(new Column("part", "part", kind, false, true, false, false, type(kind)), 0, false))
                .toList());
        try {
            keys.check(decoded(fields[2]));
            return "accepted";
        } catch (InvalidRowException refused) {
            return refused.getMessage();
        }
    }

    private static BaseType type(Kind kind) {
        return new BaseType("pg_catalog", kind == Kind.OTHER ? "bpchar" : "text", false);
    }

    private static Object part(Kind kind, String text) {
        if (kind == Kind.TEXT || kind == Kind.OTHER || text.endsWith("infinity")) {
            return text;
        }
        return switch (kind) {
            case BOOLEAN -> Boolean.valueOf(text);
            case SMALLINT -> Short.valueOf(text);
            case INTEGER -> Integer.valueOf(text);
            case BIGINT -> Long.valueOf(text);
            case UUID -> UUID.fromString(text);
            case DATE -> LocalDate.parse(text);
            case TIMESTAMP -> LocalDateTime.parse(text);
            default -> OffsetDateTime.parse(text);
        };
    }

    private static String decoded(String hex) {
        StringBuilder text = new StringBuilder();
        for (int index = 0; index < hex.length(); index += 4) {
            text.append((char) HexFormat.fromHexDigits(hex, index, index + 4));
        }
        return text.toString();
    }
}
