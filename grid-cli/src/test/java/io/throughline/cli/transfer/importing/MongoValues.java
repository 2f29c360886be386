package io.throughline.cli.transfer.importing;

import io.throughline.cli.transfer.JsonText;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes random values in each form of Extended JSON, with the SQL for what they mean. */
record MongoValues(Random random) {

    static final String ZONE = "Etc/GMT-9";

    private static final long DAY = 86_400_000;
    private static final long YEAR_10000 = 253_402_300_800_000L;

    record Value(String canonical, String relaxed, String legacy, String sql) {

        static final Value NULL = new Value("null", "null", "{ \"$undefined\": true }", "NULL");

        Value(String json, String sql) {
            this(json, json, json, sql);
        }

        Value meaning(String template) {
            return new Value(canonical, relaxed, legacy, template.replace("?", sql));
        }
    }

    record SampledType(String sql, Supplier<Value> values) {}

    List<SampledType> keyTypes() {
        return List.of(
                new SampledType("text", this::objectId),
                new SampledType("bigint", () -> number("$numberLong", random.nextLong())),
                new SampledType("int", () -> number("$numberDouble", (double) random.nextInt())),
                new SampledType("uuid", () -> binary(16, "04")));
    }

    /** @param far whether years may be before 1 and after 9999, which no key may be */
    List<SampledType> timeTypes(boolean far) {
        Supplier<Long> millis =
                () -> far ? random.nextLong(-YEAR_10000 / 2, 2 * YEAR_10000) : random.nextLong(YEAR_10000 / 2);
        String local = "? AT TIME ZONE '" + ZONE + "'";
        return List.of(
                new SampledType("timestamptz", () -> date(millis.get())),
                new SampledType("timestamp", () -> date(millis.get()).meaning(local)),
                new SampledType(
                        "date",
                        () -> date(millis.get() / DAY * DAY - 9 * 3_600_000).meaning(local)));
    }

    List<SampledType> columnTypes() {
        List<SampledType> types = new ArrayList<>(keyTypes());
        types.addAll(timeTypes(true));
        types.addAll(List.of(
                new SampledType("smallint", () -> number("$numberInt", random.nextInt() >> 16)),
                new SampledType("float8", this::anyDouble),
                new SampledType("numeric", () -> decimal(110, random.nextInt(-40, 40))),
                new SampledType(
                        "money", () -> decimal(30, random.nextInt(-2, 3)).meaning("?::numeric")),
                new SampledType("bytea", () -> binary(random.nextInt(20), "80").meaning("decode(?, 'hex')")),
                new SampledType("bytea", () -> objectId().meaning("decode(?, 'hex')")),
                new SampledType("char(24)", this::objectId),
                new SampledType("text", () -> decimal(60, random.nextInt(-5, 30))),
                new SampledType("text", () -> binary(16, "04").meaning("?::uuid")),
                new SampledType("text", this::string)));
        List.copyOf(types).forEach(type -> types.add(new SampledType(type.sql() + "[]", () -> array(type))));
        types.replaceAll(type -> new SampledType(type.sql(), () -> orNull(type)));
        types.add(new SampledType("json", () -> {
            String json = array(new SampledType("text", this::objectId)).legacy();
            return new Value(json, "'" + json + "'");
        }));
        return types;
    }

    private Value orNull(SampledType type) {
        return random.nextInt(8) == 0 ? Value.NULL : type.values().get();
    }

    private Value array(SampledType element) {
        List<Value> values =
                Stream.generate(() -> orNull(element)).limit(random.nextInt(4)).toList();
        return new Value(
                list(values, Value::canonical, ","),
                list(values, Value::relaxed, ","),
                list(values, Value::legacy, " , "),
                "ARRAY" + list(values, Value::sql, ","));
    }

    private static String list(List<Value> values, Function<Value, String> form, String separator) {
        return values.stream().map(form).collect(Collectors.joining(separator, "[", "]"));
    }

    private Value string() {
        String text = "ä😀\\\n" + objectId().canonical();
        return new Value(JsonText.quoted(text), "'" + text + "'");
    }

    private Value objectId() {
        return alwaysWrapped("$oid", HexFormat.of().formatHex(bytes(12)));
    }

    private Value decimal(int bits, int scale) {
        BigDecimal value = new BigDecimal(new BigInteger(bits, random), scale);
        return alwaysWrapped("$numberDecimal", (random.nextBoolean() ? value : value.negate()).toString());
    }

    private Value anyDouble() {
        return random.nextInt(4) == 0
                ? alwaysWrapped(
                        "$numberDouble",
                        List.of("NaN", "Infinity", "-Infinity", "-0.0").get(random.nextInt(4)))
                : number("$numberDouble", Math.scalb(random.nextGaussian(), random.nextInt(-900, 900)));
    }

    private static Value alwaysWrapped(String mark, String text) {
        return new Value("{\"" + mark + "\":\"" + text + "\"}", "'" + text + "'");
    }

    private static Value number(String mark, Number number) {
        String digits = number.toString();
        return new Value(alwaysWrapped(mark, digits).canonical(), digits, digits, digits);
    }

    private Value binary(int length, String subtype) {
        byte[] bytes = bytes(length);
        String base64 = Base64.getEncoder().encodeToString(bytes);
        return new Value(
                "{\"$binary\":{\"base64\":\"%s\",\"subType\":\"%s\"}}".formatted(base64, subtype),
                "{\"$binary\":{\"subType\":\"%s\",\"base64\":\"%s\"}}".formatted(subtype, base64),
                "{ \"$type\": \"%s\", \"$binary\": \"%s\" }".formatted(subtype, base64),
                "'" + HexFormat.of().formatHex(bytes) + "'");
    }

    private static Value date(long millis) {
        String canonical = "{\"$date\":{\"$numberLong\":\"" + millis + "\"}}";
        return new Value(
                canonical,
                millis < 0 || millis >= YEAR_10000 ? canonical : "{\"$date\":\"" + Instant.ofEpochMilli(millis) + "\"}",
                "{ \"$date\": " + millis + " }",
                "(to_timestamp(" + millis / 1000 + ") + interval '" + millis % 1000 + " ms')");
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
