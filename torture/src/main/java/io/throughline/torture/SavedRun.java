package io.throughline.torture;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.throughline.torture.history.Action;
import io.throughline.torture.page.TextSummary;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** All that the checks need, as a file in the run's folder. A run cannot be repeated, but a changed checker can look at it again. */
record SavedRun(long seed, String keyFormat, String valueFormat, boolean keepFor, Evidence evidence) {

    private static final String FILE = "evidence.json.gz";

    /** Checks the run in the given folder again, without a grid. */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 1) {
            throw new IllegalArgumentException("Name the folder that a torture has left.");
        }
        Path folder = Path.of(arguments[0]);
        Conclusion conclusion = Conclusion.of(read(folder), folder);
        System.out.print(TextSummary.of(conclusion.result(), false));
        conclusion.remarks().forEach(System.out::println);
        System.exit(conclusion.exitCode().status());
    }

    static SavedRun of(TorturePlan plan, Evidence evidence) {
        return new SavedRun(
                plan.seed(), plan.formats().keyFormat(), plan.formats().valueFormat(), plan.keepFor(), evidence);
    }

    static SavedRun read(Path folder) throws IOException {
        try (InputStream file = new GZIPInputStream(Files.newInputStream(folder.resolve(FILE)))) {
            return mapper().readValue(file, SavedRun.class);
        }
    }

    void write(Path folder) throws IOException {
        try (OutputStream file = new GZIPOutputStream(Files.newOutputStream(folder.resolve(FILE)))) {
            mapper().writeValue(file, this);
        }
    }

    private static ObjectMapper mapper() {
        ObjectMapper mapper = new ObjectMapper()
                .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .addMixIn(Action.class, Named.class)
                .registerModule(new SimpleModule()
                        .addSerializer(BitSet.class, new StdDelegatingSerializer(new FromBits()))
                        .addDeserializer(BitSet.class, new StdDelegatingDeserializer<>(new ToBits()))
                        .addSerializer(Optional.class, new StdDelegatingSerializer(new FromValue()))
                        .addDeserializer(Optional.class, new StdDelegatingDeserializer<>(new ToValue())));
        mapper.registerSubtypes(Action.class.getPermittedSubclasses());
        return mapper;
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    private interface Named {}

    private static final class FromBits extends StdConverter<BitSet, byte[]> {
        @Override
        public byte[] convert(BitSet bits) {
            return bits.toByteArray();
        }
    }

    private static final class ToBits extends StdConverter<byte[], BitSet> {
        @Override
        public BitSet convert(byte[] bytes) {
            return BitSet.valueOf(bytes);
        }
    }

    private static final class FromValue extends StdConverter<Optional<String>, List<String>> {
        @Override
        public List<String> convert(Optional<String> value) {
            return value.stream().toList();
        }
    }

    private static final class ToValue extends StdConverter<List<String>, Optional<String>> {
        @Override
        public Optional<String> convert(List<String> values) {
            return values.stream().findFirst();
        }
    }
}
