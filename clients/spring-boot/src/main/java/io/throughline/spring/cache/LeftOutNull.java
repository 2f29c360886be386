package io.throughline.spring.cache;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.util.List;

/**
 * Writes a property that {@code @JsonInclude} would leave out if it is null. Some nulls come back only if they are left out: Jackson reads
 * a null as an empty {@code Optional} or as a {@code NullNode}, and a setter may refuse it. On request, such a null is written under a
 * name that Jackson skips, and that tells {@link JsonFit} that the class had the property. Thread-safe.
 */
final class LeftOutNull extends BeanPropertyWriter {

    /** Stands before the property's name. */
    static final String MARK = "throughline:null:";

    private LeftOutNull(BeanPropertyWriter property, PropertyName name) {
        super(property, name);
    }

    static ObjectWriter requested(ObjectWriter writer, boolean leavesOutNulls) {
        return leavesOutNulls ? writer.withAttribute(MARK, true) : writer;
    }

    /** Returns a writer that leaves out the same nulls as the given one, and writes nothing in their place. */
    static ObjectWriter withoutMarks(ObjectWriter writer) {
        return writer.getAttributes().getAttribute(MARK) == null ? writer : writer.withAttribute(MARK, false);
    }

    @Override
    public void serializeAsField(Object bean, JsonGenerator json, SerializerProvider provider) throws Exception {
        if (!(provider.getAttribute(MARK) instanceof Boolean marks) || get(bean) != null) {
            super.serializeAsField(bean, json, provider);
        } else if (marks) {
            json.writeNullField(MARK + getName());
        }
    }

    /** Jackson calls this for the prefix of {@code @JsonUnwrapped}. */
    @Override
    protected BeanPropertyWriter _new(PropertyName name) {
        return new LeftOutNull(this, name);
    }

    static final class Installer extends BeanSerializerModifier {

        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
            properties.replaceAll(each -> applies(each) ? new LeftOutNull(each, each.getFullName()) : each);
            return properties;
        }

        /** A subclass of the writer has behaviour of its own, which a copy would lose. */
        private static boolean applies(BeanPropertyWriter property) {
            JsonInclude include = property.findAnnotation(JsonInclude.class);
            return property.getClass() == BeanPropertyWriter.class
                    && include != null
                    && include.value() != JsonInclude.Include.ALWAYS;
        }
    }
}
