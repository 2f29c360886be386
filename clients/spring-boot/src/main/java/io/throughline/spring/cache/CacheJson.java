package io.throughline.spring.cache;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.BaseStream;

/**
 * The mappers for results and keys. They are separate from the application's own mapper, so that a setting for its HTTP answers
 * cannot change rows.
 */
final class CacheJson {

    /** Leaves no property out, and keeps the order of sets. Its settings must not change: stored keys and plain rows depend on them. */
    static final ObjectMapper PLAIN = plain().build();

    /** Keeps offsets, zones and the scale of decimals. */
    static final ObjectMapper EXACT = exact().build();

    private CacheJson() {}

    /** Returns a mapper like {@link #EXACT} that also writes and reads the class of each value. */
    static ObjectMapper typed(ResultClasses classes) {
        return exact().setDefaultTyping(new ClassNames(classes)).build();
    }

    private static JsonMapper.Builder plain() {
        return JsonMapper.builder()
                .annotationIntrospector(new EveryProperty())
                .findAndAddModules()
                // The search above misses them if they are spares. Jackson ignores a module that it has already.
                .addModules(new Jdk8Module(), new JavaTimeModule())
                .addModule(new SimpleModule("throughline-cache")
                        .setSerializerModifier(new LeftOutNull.Installer())
                        .addAbstractTypeMapping(Set.class, LinkedHashSet.class)
                        .addSerializer(Iterator.class, new SingleUse())
                        .addSerializer(BaseStream.class, new SingleUse()))
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                // A later release of the application has cached what this one doesn't know yet.
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }

    private static JsonMapper.Builder exact() {
        return plain().enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
    }

    /** Ignores {@code @JsonInclude}. A row that lacks a property must mean that its class lacked it ({@link JsonFit}). */
    private static final class EveryProperty extends JacksonAnnotationIntrospector {

        @Override
        public JsonInclude.Value findPropertyInclusion(Annotated annotated) {
            return JsonInclude.Value.empty();
        }
    }

    /** Refuses an iterator or a stream. Writing one would use it up before the method's caller gets it. */
    private static final class SingleUse extends JsonSerializer<Object> {

        @Override
        public void serialize(Object value, JsonGenerator json, SerializerProvider provider) throws IOException {
            throw JsonMappingException.from(json, "an iterator or a stream can be read only once");
        }

        @Override
        public void serializeWithType(
                Object value, JsonGenerator json, SerializerProvider provider, TypeSerializer types)
                throws IOException {
            serialize(value, json, provider);
        }
    }
}
