package example.shop;

import com.hazelcast.config.SerializationConfig;
import com.hazelcast.config.SerializerConfig;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.ByteArraySerializer;
import com.hazelcast.nio.serialization.FieldKind;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import com.hazelcast.nio.serialization.Portable;
import com.hazelcast.nio.serialization.PortableReader;
import com.hazelcast.nio.serialization.PortableWriter;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;
import com.hazelcast.partition.PartitionAware;
import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;

/** An application's classes, one for each way to serialize. Members that lack {@link #register} cannot deserialize them. */
public final class Shop {

    private Shop() {}

    /** Java serialization, and a partition of its customer's. */
    public record OrderKey(long customer, int number) implements PartitionAware<Long>, Serializable {
        @Override
        public Long getPartitionKey() {
            return customer;
        }
    }

    /** Compact without configuration. */
    public record Customer(String name, int visits) {}

    /** Compact with a serializer, which also reads an earlier version. */
    public record Visitor(String name, int visits) {}

    /** A custom serializer. */
    public record Coupon(String code) {}

    /** IdentifiedDataSerializable. */
    public static final class Price implements IdentifiedDataSerializable {
        public long cents;

        @Override
        public int getFactoryId() {
            return 7;
        }

        @Override
        public int getClassId() {
            return 1;
        }

        @Override
        public void writeData(ObjectDataOutput out) throws IOException {
            out.writeLong(cents);
        }

        @Override
        public void readData(ObjectDataInput in) throws IOException {
            cents = in.readLong();
        }
    }

    /** Portable, whose bytes hold absolute positions. */
    @SuppressWarnings("removal")
    public static final class Note implements Portable {
        public String text = "";

        @Override
        public int getFactoryId() {
            return 8;
        }

        @Override
        public int getClassId() {
            return 1;
        }

        @Override
        public void writePortable(PortableWriter writer) throws IOException {
            writer.writeString("text", text);
        }

        @Override
        public void readPortable(PortableReader reader) throws IOException {
            text = reader.readString("text");
        }
    }

    private static final class VisitorSerializer implements CompactSerializer<Visitor> {
        @Override
        public Visitor read(CompactReader reader) {
            boolean hasVisits = reader.getFieldKind("visits") == FieldKind.INT32;
            return new Visitor(reader.readString("name"), hasVisits ? reader.readInt32("visits") : 0);
        }

        @Override
        public void write(CompactWriter writer, Visitor visitor) {
            writer.writeString("name", visitor.name());
            writer.writeInt32("visits", visitor.visits());
        }

        @Override
        public String getTypeName() {
            return "visitor";
        }

        @Override
        public Class<Visitor> getCompactClass() {
            return Visitor.class;
        }
    }

    private static final class CouponSerializer implements ByteArraySerializer<Coupon> {
        @Override
        public int getTypeId() {
            return 9;
        }

        @Override
        public byte[] write(Coupon coupon) {
            return coupon.code().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Coupon read(byte[] bytes) {
            return new Coupon(new String(bytes, StandardCharsets.UTF_8));
        }
    }

    @SuppressWarnings("removal")
    public static void register(SerializationConfig config) {
        config.getCompactSerializationConfig().addSerializer(new VisitorSerializer());
        config.addDataSerializableFactory(7, id -> new Price())
                .addPortableFactory(8, id -> new Note())
                .addSerializerConfig(
                        new SerializerConfig().setTypeClass(Coupon.class).setImplementation(new CouponSerializer()));
    }
}
