package io.throughline.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.throughline.spring.cache.Samples.Account;
import io.throughline.spring.cache.Samples.Attachment;
import io.throughline.spring.cache.Samples.Box;
import io.throughline.spring.cache.Samples.Card;
import io.throughline.spring.cache.Samples.Circle;
import io.throughline.spring.cache.Samples.Corner;
import io.throughline.spring.cache.Samples.Counter;
import io.throughline.spring.cache.Samples.Item;
import io.throughline.spring.cache.Samples.Ledger;
import io.throughline.spring.cache.Samples.Loop;
import io.throughline.spring.cache.Samples.Meeting;
import io.throughline.spring.cache.Samples.Method;
import io.throughline.spring.cache.Samples.Page;
import io.throughline.spring.cache.Samples.Payment;
import io.throughline.spring.cache.Samples.Refund;
import io.throughline.spring.cache.Samples.Secret;
import io.throughline.spring.cache.Samples.Shape;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.LinkedCaseInsensitiveMap;

/** Which results become rows, and what is read from them. */
@Tag("whole-jackson")
class JsonRowsTest {

    private static final Item TEA = new Item("tea", new BigDecimal("9.90"));
    private static final BigDecimal LONG_DECIMAL = new BigDecimal("12345678901234567.89");
    private static final OffsetDateTime TOKYO = OffsetDateTime.parse("2024-03-01T00:30+09:00");
    private static final ZonedDateTime BERLIN = ZonedDateTime.parse("2024-10-27T02:30+01:00[Europe/Berlin]");
    private static final JavaType OBJECT_MAP = type(new TypeReference<Map<String, Object>>() {});

    private final JsonRows rows = new JsonRows();

    /** Each text is what release 25e2933 stored for the result. */
    static Stream<Arguments> plainResults() {
        return Stream.of(
                arguments(type(Item.class), TEA, "{\"name\":\"tea\",\"price\":9.90}"),
                arguments(type(Item.class), null, "null"),
                arguments(type(Long.class), 5L, "5"),
                arguments(type(LocalDate.class), LocalDate.of(2026, 1, 31), "\"2026-01-31\""),
                arguments(type(Payment.class), new Payment(), "{\"cents\":100}"),
                arguments(type(Refund.class), new Refund(), "{\"cents\":100,\"reason\":\"late\"}"),
                arguments(type(Counter.class), new Counter(), "{\"unit\":\"calls\"}"),
                arguments(OBJECT_MAP, Map.of("a", List.of(1, 1.5, "x")), "{\"a\":[1,1.5,\"x\"]}"),
                arguments(type(new TypeReference<Map<Integer, String>>() {}), Map.of(1, "tea"), "{\"1\":\"tea\"}"),
                arguments(
                        type(new TypeReference<Set<Payment>>() {}),
                        Set.copyOf(List.of(new Payment(), new Payment())),
                        "[{\"cents\":100},{\"cents\":100}]"),
                arguments(
                        type(Attachment.class),
                        new Attachment(new byte[] {1, 2}, new Payment[] {new Payment()}),
                        "{\"bytes\":\"AQI=\",\"payments\":[{\"cents\":100}]}"),
                arguments(
                        type(Method.class),
                        new Card("Ada", Map.of()),
                        "{\"kind\":\"card\",\"holder\":\"Ada\",\"limits\":{}}"));
    }

    @ParameterizedTest
    @MethodSource("plainResults")
    void a_result_that_the_earlier_release_kept_has_the_same_row_as_before(
            JavaType type, @Nullable Object result, String row) throws Exception {
        assertThat(rows.write(result, type)).isEqualTo(row);
        assertSame(rows.read(row, type), result);
    }

    /** Each text is what release 25e2933 stored, and then misread. */
    @Test
    void a_row_of_the_earlier_release_opens_with_all_that_it_holds() throws Exception {
        assertThat(rows.read("\"2024-03-01T00:30:00+09:00\"", type(OffsetDateTime.class)))
                .isEqualTo(TOKYO);
        assertThat(rows.read("\"2024-10-27T02:30:00+01:00\"", type(ZonedDateTime.class)))
                .isEqualTo(BERLIN.withFixedOffsetZone());
        assertThat(rows.read("{\"sum\":12345678901234567.89}", OBJECT_MAP)).isEqualTo(Map.of("sum", LONG_DECIMAL));
        assertSame(rows.read("{\"cents\":100,\"reason\":\"late\"}", type(Payment.class)), new Payment());
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Customer(
            long id, @Nullable String country, @Nullable Instant since, List<Item> items) {
        public long getNanos() {
            return System.nanoTime();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'country':'DE','since':null,'items':[],'nanos':1}",
                "{'id':7,'since':null,'items':[],'nanos':1}",
                "{'id':null,'country':'DE','since':null,'items':[],'nanos':1}",
                "{'id':7.5,'country':'DE','since':null,'items':[],'nanos':1}",
                "{'id':7,'country':49,'since':null,'items':[],'nanos':1}",
                "{'id':7,'country':'DE','since':1700000000000,'items':[],'nanos':1}",
                "{'id':7,'country':'DE','since':null,'items':[{'name':'tea','cents':450}],'nanos':1}",
                "['throughline:exact',{'id':7,'since':null,'items':[],'nanos':1}]"
            })
    void a_row_of_another_version_of_its_class_does_not_fit(String row) {
        assertThatThrownBy(() -> rows.read(row.replace('\'', '"'), type(Customer.class)))
                .isInstanceOf(UnfitRowException.class);
    }

    @Test
    void a_row_fits_with_nulls_with_computed_values_and_with_more_properties() throws Exception {
        Customer customer = new Customer(7, null, null, List.of(TEA));
        String row = rows.write(customer, type(Customer.class));

        assertThat(rows.read(row, type(Customer.class))).isEqualTo(customer);
        assertThat(rows.read(row.replace("{", "{\"newer\":1,"), type(Customer.class)))
                .isEqualTo(customer);
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    static final class Profile {
        @SuppressWarnings("NullableOptional") // Applications have such fields.
        public @Nullable Optional<String> nickname;

        public Optional<String> title = Optional.empty();
        public @Nullable List<String> tags;

        public void setTags(List<String> tags) {
            this.tags = List.copyOf(tags);
        }
    }

    record Event(
            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            JsonNode details,

            Object at) {}

    @Test
    void a_null_that_comes_back_only_if_it_is_left_out_is_cached() throws Exception {
        String row = rows.write(new Profile(), type(Profile.class));

        assertSame(rows.read(row, type(Profile.class)), new Profile());
        for (Event event : List.of(new Event(null, "noon"), new Event(null, LONG_DECIMAL), new Event(null, BERLIN))) {
            assertThat(rows.read(rows.write(event, type(Event.class)), type(Event.class)))
                    .isEqualTo(event);
        }
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    static class Webhook {
        public @Nullable JsonNode payload;

        @JsonAnyGetter
        @JsonAnySetter
        private final Map<String, Object> others = new TreeMap<>();
    }

    static final class SignedWebhook extends Webhook {
        public @Nullable String signature;
    }

    @Test
    void the_mark_of_a_null_does_not_become_a_property_of_a_class_that_takes_any() throws Exception {
        Webhook webhook = new Webhook();
        webhook.others.put("source", "shop");

        String row = rows.write(webhook, type(Webhook.class));

        assertSame(rows.read(row, type(Webhook.class)), webhook);
        assertThatThrownBy(() -> rows.read(row, type(SignedWebhook.class))).isInstanceOf(UnfitRowException.class);
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    static final class OlderWebhook {
        public @Nullable JsonNode payload;
    }

    @Test
    void the_mark_of_a_null_does_not_become_a_property_of_a_newer_class_that_takes_any() throws Exception {
        String row = rows.write(new OlderWebhook(), type(OlderWebhook.class));

        assertSame(rows.read(row, type(Webhook.class)), new Webhook());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'id':7,'throughline:null:country':null,'items':[],'nanos':1}",
                "{'throughline:null:id':null,'country':'DE','since':null,'items':[],'nanos':1}"
            })
    void a_null_that_was_left_out_stands_neither_for_another_property_nor_for_a_default(String row) {
        assertThatThrownBy(() -> rows.read(row.replace('\'', '"'), type(Customer.class)))
                .isInstanceOf(UnfitRowException.class);
    }

    record Login(
            String user,

            @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
            int attempts) {}

    @Test
    void a_constructor_may_take_a_primitive_that_is_never_written() throws Exception {
        Login login = new Login("ada", 0);

        assertThat(rows.write(login, type(Login.class))).isEqualTo("{\"user\":\"ada\"}");
        assertThat(rows.read("{\"user\": \"ada\"}", type(Login.class))).isEqualTo(login);
    }

    static Stream<Arguments> markedResults() {
        Map<String, Object> jdbcRow = new LinkedCaseInsensitiveMap<>();
        jdbcRow.putAll(Map.of("ID", 7L, "SUM", new BigDecimal("1.5"), "AT", new Timestamp(1_700_000_000_123L)));
        Map<String, Object> values = Map.of(
                "long",
                5L,
                "double",
                1.5,
                "decimal",
                new BigDecimal("1.5"),
                "whole",
                new BigDecimal("100"),
                "float",
                0.1f,
                "big",
                BigInteger.TEN,
                "id",
                new UUID(1, 2),
                "bytes",
                new byte[] {1},
                "times",
                List.of(TOKYO, BERLIN, Instant.EPOCH),
                "set",
                Set.of("a"));
        return Stream.of(
                arguments(type(OffsetDateTime.class), TOKYO),
                arguments(type(ZonedDateTime.class), BERLIN),
                arguments(type(Meeting.class), new Meeting(BERLIN, Optional.of("4b"))),
                arguments(type(new TypeReference<List<OffsetDateTime>>() {}), List.of(TOKYO)),
                arguments(OBJECT_MAP, Map.of("sum", LONG_DECIMAL)),
                arguments(OBJECT_MAP, values),
                arguments(OBJECT_MAP, jdbcRow),
                arguments(type(Number.class), 5L),
                arguments(type(Serializable.class), TOKYO),
                arguments(type(Object.class), LONG_DECIMAL),
                arguments(type(List.class), List.of(5L, TOKYO)),
                arguments(type(JsonNode.class), JsonNodeFactory.instance.numberNode(LONG_DECIMAL)),
                arguments(type(Payment.class), new Refund()),
                arguments(type(Payment[].class), new Payment[] {new Refund(), new Payment()}),
                arguments(type(Shape.class), new Circle(2)),
                arguments(type(new TypeReference<List<Shape>>() {}), List.of(Corner.ROUND, new Circle(1))),
                arguments(type(new TypeReference<Collection<Payment>>() {}), Set.of(new Refund())),
                arguments(type(new TypeReference<Set<Payment>>() {}), Set.of(new Refund(), new Payment())),
                arguments(type(new TypeReference<Map<Integer, Payment>>() {}), Map.of(1, new Refund())),
                arguments(type(new TypeReference<Box<Payment>>() {}), new Box<>(new Refund())),
                arguments(type(new TypeReference<List<Method>>() {}), List.of(new Card("Ada", Map.of("day", 5L)))),
                arguments(
                        type(Ledger.class),
                        new Ledger(1, new Refund(), List.of(new Payment()), values, Optional.of(new Refund()))),
                arguments(
                        type(new TypeReference<List<String>>() {}), List.of("throughline:exact", "looks like a mark")));
    }

    @ParameterizedTest
    @MethodSource("markedResults")
    void any_other_result_comes_back_the_same(JavaType type, Object result) throws Exception {
        String row = rows.write(result, type);

        // Another application reads it, which has never seen the result.
        assertSame(new JsonRows().read(row, type), result);
    }

    @Test
    void random_values_come_back_equal() throws Exception {
        Random random = new Random(36);
        JavaType type = type(Object.class);
        for (int round = 0; round < 500; round++) {
            Object result = randomValue(random, 3);
            String row = rows.write(result, type);

            assertThat(rows.read(row, type)).as(row).isEqualTo(result);
        }
    }

    private static Object randomValue(Random random, int depth) {
        Stream<Object> parts =
                Stream.generate(() -> randomValue(random, depth - 1)).limit(random.nextInt(4));
        return switch (random.nextInt(depth == 0 ? 7 : 12)) {
            case 0 -> random.nextInt();
            case 1 -> random.nextLong() >> random.nextInt(64);
            case 2 -> random.nextGaussian() * Math.pow(10, random.nextInt(-30, 30));
            case 3 -> BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(-3, 20));
            case 4 ->
                List.of("throughline:typed", "throughline:exact", "list", "]").get(random.nextInt(4));
            case 5 -> BERLIN.plusMinutes(random.nextInt(-200, 200)).plusNanos(random.nextInt(1000));
            case 6 -> TOKYO.withOffsetSameLocal(ZoneOffset.ofHours(random.nextInt(-12, 13)));
            case 7 -> parts.collect(Collectors.toSet());
            case 8, 9 -> parts.toList();
            default -> parts.collect(Collectors.toMap(part -> "k" + random.nextLong(), part -> part));
        };
    }

    @Test
    void the_marked_rows_of_this_release_keep_their_text() throws Exception {
        assertThat(rows.write(BERLIN, type(ZonedDateTime.class)))
                .isEqualTo("[\"throughline:exact\",\"2024-10-27T02:30:00+01:00[Europe/Berlin]\"]");
        assertThat(rows.write(Map.of("id", 5L), OBJECT_MAP))
                .isEqualTo("[\"throughline:typed\",[\"map\",{\"id\":[\"java.lang.Long\",5]}]]");
        assertThat(rows.write(LONG_DECIMAL, type(Object.class)))
                .isEqualTo("[\"throughline:exact\",12345678901234567.89]");
    }

    @Test
    void a_stored_row_with_the_guard_of_1001_digits_opens() throws Exception {
        String row = "[\"throughline:exact\",1" + "0".repeat(1000) + ",12345678901234567.89]";

        assertThat(rows.read(row, type(Object.class))).isEqualTo(LONG_DECIMAL);
    }

    @Test
    void a_set_keeps_its_order_and_a_row_of_jdbc_still_ignores_case() throws Exception {
        JavaType names = type(new TypeReference<Set<String>>() {});
        Map<String, Object> jdbcRow = new LinkedCaseInsensitiveMap<>();
        jdbcRow.put("NAME", "tea");

        assertThat(rows.read(rows.write(new LinkedHashSet<>(List.of("z", "a", "m")), names), names))
                .hasToString("[z, a, m]");
        assertThat(rows.read(rows.write(jdbcRow, OBJECT_MAP), OBJECT_MAP)).isInstanceOf(LinkedCaseInsensitiveMap.class);
    }

    static Stream<Arguments> resultsThatWouldChange() {
        Account account = new Account();
        account.owner = "Ada";
        Page page = new Page();
        page.total = 40;
        return Stream.of(
                arguments(type(Secret.class), new Secret("ada", "x1"), "result.token comes back as null"),
                arguments(type(Counter.class), new Counter().increment(), "result.count comes back with another value"),
                arguments(type(Account.class), account, "result.owner comes back as null"),
                arguments(type(Page.class), page, "result.total comes back with another value"),
                arguments(
                        type(new TypeReference<Box<List<Secret>>>() {}),
                        new Box<>(List.of(new Secret("ada", "x1"))),
                        "result.content[0].token comes back as null"),
                arguments(type(Map.class), Map.of(1, "tea"), "result[key] is a java.lang.Integer"),
                arguments(OBJECT_MAP, new TreeMap<>(String.CASE_INSENSITIVE_ORDER), "without its comparator"),
                arguments(type(Payment.class), new Payment() {}, "Jackson cannot write it and read it back"),
                arguments(type(Loop.class), new Loop(), "Jackson cannot write it and read it back"));
    }

    @ParameterizedTest
    @MethodSource("resultsThatWouldChange")
    void a_result_that_would_change_gets_no_row_and_the_reason_names_the_place(
            JavaType type, Object result, String reason) {
        assertThatThrownBy(() -> rows.write(result, type))
                .isInstanceOf(NotCacheableException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("x1");
    }

    @Test
    void a_transient_field_may_differ_if_equals_ignores_it() throws Exception {
        Account account = new Account();
        account.hash = 7;

        assertThat(rows.write(account, type(Account.class))).isEqualTo("{\"id\":7}");
    }

    @Test
    void an_iterator_or_a_stream_is_not_used_up() {
        Iterator<String> iterator = List.of("a").iterator();
        Stream<String> stream = Stream.of("a");

        for (Object result : List.of(iterator, new Box<>(stream))) {
            assertThatThrownBy(() -> rows.write(result, type(Object.class))).hasMessageContaining("read only once");
        }
        assertThat(iterator).toIterable().containsExactly("a");
        assertThat(stream).containsExactly("a");
    }

    @Test
    void a_row_cannot_choose_a_class_that_the_declared_type_does_not_admit() {
        String stranger = "[\"io.throughline.spring.cache.Samples$Stranger\",{}]";
        Map<String, JavaType> hostile = Map.of(
                stranger,
                type(Payment.class),
                "[\"list\",[" + stranger + "]]",
                type(List.class),
                "[\"map\",{\"a\":" + stranger + "}]",
                OBJECT_MAP,
                "[\"java.io.File\",\"a\"]",
                type(Serializable.class),
                "[\"java.lang.Class\",\"io.throughline.spring.cache.Samples$Stranger\"]",
                type(Object.class),
                "[\"java.util.Properties\",{}]",
                OBJECT_MAP);

        hostile.forEach(
                (json, type) -> assertThatThrownBy(() -> rows.read("[\"throughline:typed\"," + json + "]", type))
                        .hasMessageContaining("does not trust that class"));
        assertThat(Samples.STRANGER_INITIALIZED).isFalse();
    }

    @Test
    void where_object_is_declared_a_class_is_trusted_once_this_application_has_cached_it() throws Exception {
        String row = new JsonRows().write(Map.of("item", TEA), OBJECT_MAP);
        assertThatThrownBy(() -> rows.read(row, OBJECT_MAP)).hasMessageContaining("does not trust that class");

        rows.write(TEA, type(Object.class));

        assertThat(rows.read(row, OBJECT_MAP)).isEqualTo(Map.of("item", TEA));
    }

    /** Judged by AssertJ, so that a fault in {@link Comparison} cannot hide itself. */
    private static void assertSame(@Nullable Object copy, @Nullable Object result) {
        assertThat(copy)
                .usingRecursiveComparison()
                .withEqualsForType(OffsetDateTime::equals, OffsetDateTime.class)
                .withEqualsForType(ZonedDateTime::equals, ZonedDateTime.class)
                .isEqualTo(result);
        if (result != null && !(result instanceof Collection || result instanceof Map)) {
            assertThat(copy).hasSameClassAs(result);
        }
    }

    private static JavaType type(Class<?> type) {
        return CacheJson.PLAIN.constructType(type);
    }

    private static JavaType type(TypeReference<?> type) {
        return CacheJson.PLAIN.constructType(type);
    }
}
