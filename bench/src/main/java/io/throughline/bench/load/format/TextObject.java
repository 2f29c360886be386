package io.throughline.bench.load.format;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;
import java.util.Objects;

/** The value that is put into a map with {@code value-format: any}: a Compact object whose only field is a text. */
public record TextObject(String text) {

    private static final String TYPE_NAME = "throughline.load.TextObject";
    private static final String FIELD = "text";

    /**
     * Makes a client register the schema now. Otherwise it would ask a member for it when it first deserializes an answer. The load does
     * that on the client's response thread, which would then wait for a response that only it can deliver.
     */
    public static void introduceTo(HazelcastInstance client) {
        client.getPartitionService().getPartition(new TextObject(""));
    }

    /** Each client needs this in its serialization config. Members do not. */
    public static final class Serializer implements CompactSerializer<TextObject> {

        @Override
        public TextObject read(CompactReader reader) {
            return new TextObject(Objects.requireNonNullElse(reader.readString(FIELD), ""));
        }

        @Override
        public void write(CompactWriter writer, TextObject object) {
            writer.writeString(FIELD, object.text());
        }

        @Override
        public String getTypeName() {
            return TYPE_NAME;
        }

        @Override
        public Class<TextObject> getCompactClass() {
            return TextObject.class;
        }
    }
}
