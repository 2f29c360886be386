package io.throughline.spring.cache;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.cache.interceptor.SimpleKey;

/**
 * A row's key from what a cached method was called with. One parameter is its own text: {@code prices.of(7)} is the row
 * {@code 7}. Several are a JSON array, {@code ["DE",7]}, as joined text would have ("a-b", "c") meet ("a", "b-c").
 */
final class CacheKey {

    private static final String ARRAY = "[";

    private CacheKey() {}

    /** @param key a parameter, a list of several, or what {@code key = "…"} says */
    static String text(String cache, Object key) {
        if (key instanceof SimpleKey several) {
            return text(cache, parameters(several));
        }
        if (!isReadable(key)) {
            throw new IllegalArgumentException(
                    "cache '" + cache + "': a key of " + key.getClass().getName()
                            + " has no text of its own. Name what tells it from others, such as key = \"#order.id\", or"
                            + " key = \"{#country, #id}\" for several.");
        }
        if (key instanceof String text && !text.startsWith(ARRAY)) {
            return text;
        }
        try {
            // A text that looks like several parameters is an array of one.
            String json = CacheJson.PLAIN.writeValueAsString(key instanceof String ? Arrays.asList(key) : key);
            return json.startsWith("\"") ? CacheJson.PLAIN.readValue(json, String.class) : json;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("cache '" + cache + "': no key can be made of " + key, e);
        }
    }

    /** Returns the key for a map whose key format is {@code any}. Hazelcast tells such keys apart by their serialized bytes. */
    static Object object(String cache, Object key, SerializedCopies copies) {
        Object plain = withArrayLists(key instanceof SimpleKey several ? parameters(several) : key);
        try {
            // A key that loses a field would share its row with other keys.
            copies.requireSame("key", plain);
            return plain;
        } catch (NotCacheableException e) {
            throw new IllegalArgumentException(
                    "cache '" + cache + "': a key of " + key.getClass().getName()
                            + " cannot be stored as it is (" + e.getMessage()
                            + "). Name what tells it from others, such as key = \"#order.id\".",
                    e);
        }
    }

    /** Each class of list has its own serialized form, and a method and its eviction may build their keys in different ways. */
    private static Object withArrayLists(Object key) {
        if (!(key instanceof Collection<?> several)) {
            return key;
        }
        List<@Nullable Object> list = new ArrayList<>();
        several.forEach(element -> list.add(element == null ? null : withArrayLists(element)));
        return list;
    }

    /** An application's own CachingConfigurer leaves Spring's key generator in place, whose key has no getter. */
    private static List<Object> parameters(SimpleKey several) {
        Object parameters = new DirectFieldAccessor(several).getPropertyValue("params");
        return Arrays.asList((Object[]) Objects.requireNonNull(parameters));
    }

    private static boolean isReadable(@Nullable Object key) {
        return key == null
                || BeanUtils.isSimpleValueType(key.getClass())
                || (key instanceof Collection<?> several && several.stream().allMatch(CacheKey::isReadable));
    }
}
