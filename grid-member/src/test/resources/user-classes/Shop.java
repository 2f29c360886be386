package com.example.shop;

import com.hazelcast.client.cache.impl.HazelcastClientCachingProvider;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.MapInterceptor;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.DataSerializableFactory;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;
import com.hazelcast.query.Predicate;
import java.io.Serializable;
import java.util.Map;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.CreatedExpiryPolicy;
import javax.cache.expiry.Duration;
import javax.cache.processor.MutableEntry;

/** A user's classes. Each method without arguments creates something that a test sends to a member. */
public class Shop {

    public static Object serializable() {
        return new Serialized();
    }

    public static Object lambda() {
        return (EntryProcessor<String, String, String>) entry -> entry.setValue("lambda");
    }

    public static Object identified() {
        return new Identified(7);
    }

    public static Object compact() {
        return new Compacted();
    }

    public static Object reflective() {
        return new Reflective("reflective");
    }

    public static Object predicate() {
        return (Predicate<String, String>) entry -> entry.getValue().equals("wanted");
    }

    public static Object interceptor() {
        return new Shouting();
    }

    public static Object missing() {
        return new Missing();
    }

    public static Object missingDependency() {
        return (EntryProcessor<String, String, String>) entry -> new Missing().toString();
    }

    public static Object missingFactory() {
        return new Identified(8);
    }

    public static Object foreign() {
        return new com.example.shopping.Cart();
    }

    public static Object foreignLambda() {
        return com.example.shopping.Cart.lambda();
    }

    public static Object foreignReflective() {
        return new com.example.shopping.Cart.Reflective();
    }

    public static class Serialized implements EntryProcessor<String, String, String> {
        public String process(Map.Entry<String, String> entry) {
            return entry.setValue("serializable");
        }
    }

    /** The member's jar lacks this class. */
    public static class Missing extends Serialized {}

    public record Reflective(String value) implements EntryProcessor<String, String, String> {
        public String process(Map.Entry<String, String> entry) {
            return entry.setValue(value);
        }
    }

    public record Identified(int getFactoryId)
            implements EntryProcessor<String, String, String>, IdentifiedDataSerializable {
        public String process(Map.Entry<String, String> entry) {
            return entry.setValue("identified");
        }

        public int getClassId() {
            return 1;
        }

        public void writeData(ObjectDataOutput out) {}

        public void readData(ObjectDataInput in) {}
    }

    public static class Factory implements DataSerializableFactory {
        public IdentifiedDataSerializable create(int classId) {
            return new Identified(7);
        }
    }

    public static class Compacted implements EntryProcessor<String, String, String> {
        public String process(Map.Entry<String, String> entry) {
            return entry.setValue("compact");
        }
    }

    public static class Serializer implements CompactSerializer<Compacted> {
        public Compacted read(CompactReader reader) {
            return new Compacted();
        }

        public void write(CompactWriter writer, Compacted object) {}

        public String getTypeName() {
            return "compacted";
        }

        public Class<Compacted> getCompactClass() {
            return Compacted.class;
        }
    }

    public static class Shouting implements MapInterceptor {
        public Object interceptPut(Object old, Object value) {
            return value.toString().toUpperCase();
        }

        public Object interceptGet(Object value) {
            return null;
        }

        public Object interceptRemove(Object value) {
            return null;
        }

        public void afterGet(Object value) {}

        public void afterPut(Object value) {}

        public void afterRemove(Object value) {}
    }

    public static String doubledInJCache(HazelcastInstance client, String value) {
        var settings = new MutableConfiguration<String, String>()
                .setTypes(String.class, String.class)
                .setExpiryPolicyFactory(CreatedExpiryPolicy.factoryOf(Duration.ONE_HOUR));
        Cache<String, String> cache =
                new HazelcastClientCachingProvider(client).getCacheManager().createCache("prices", settings);
        cache.put("a", value);
        cache.invoke("a", new Doubling());
        return cache.get("a");
    }

    public static class Doubling implements javax.cache.processor.EntryProcessor<String, String, Void>, Serializable {
        @Override
        public Void process(MutableEntry<String, String> entry, Object... arguments) {
            entry.setValue(entry.getValue().repeat(2));
            return null;
        }
    }
}
