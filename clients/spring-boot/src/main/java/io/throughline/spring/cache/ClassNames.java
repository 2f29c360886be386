package io.throughline.spring.cache;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.TreeNode;
import com.fasterxml.jackson.databind.DatabindContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.PolymorphicTypeValidator;
import com.fasterxml.jackson.databind.jsontype.TypeIdResolver;
import com.fasterxml.jackson.databind.jsontype.impl.TypeIdResolverBase;
import java.util.Collection;

/**
 * Makes Jackson write each value as {@code ["its.Class", value]}, and read only the classes that {@link ResultClasses} allows.
 * Thread-safe.
 *
 * <p>A value has its class beside it even where the declared type is final. Otherwise writer and reader could disagree on where a name
 * stands: Jackson writes the {@code T} of a {@code Box<T>} as an {@code Object}, and reads it as the type that the method declares.
 */
final class ClassNames extends ObjectMapper.DefaultTypeResolverBuilder {

    private final transient ResultClasses classes;

    ClassNames(ResultClasses classes) {
        // Neither argument has an effect: useForType and idResolver below replace the code that uses them.
        super(
                ObjectMapper.DefaultTyping.NON_FINAL,
                BasicPolymorphicTypeValidator.builder().build());
        this.classes = classes;
        init(JsonTypeInfo.Id.CUSTOM, null).inclusion(JsonTypeInfo.As.WRAPPER_ARRAY);
    }

    @Override
    public boolean useForType(JavaType type) {
        // An Optional is written as its content, which has the name.
        return !type.isPrimitive() && !type.isReferenceType() && !type.isTypeOrSubTypeOf(TreeNode.class);
    }

    /** Every value has a name, so a default class is never needed. */
    @Override
    public ClassNames withDefaultImpl(Class<?> unused) {
        return this;
    }

    @Override
    protected TypeIdResolver idResolver(
            MapperConfig<?> config,
            JavaType declared,
            PolymorphicTypeValidator validator,
            Collection<NamedType> subtypes,
            boolean writing,
            boolean reading) {
        return new Resolver(declared, config, classes);
    }

    /** Translates between classes and names at one place of a result. */
    private static final class Resolver extends TypeIdResolverBase {

        private final transient ResultClasses classes;

        Resolver(JavaType declared, MapperConfig<?> config, ResultClasses classes) {
            super(declared, config.getTypeFactory());
            this.classes = classes;
        }

        @Override
        public String idFromValue(Object value) {
            return idFromValueAndType(value, value.getClass());
        }

        @Override
        public String idFromValueAndType(Object value, Class<?> suggested) {
            // An enum constant with a body has a class of its own.
            Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : suggested;
            return CollectionKind.of(type).map(CollectionKind::id).orElseGet(() -> {
                classes.trust(type);
                return type.getName();
            });
        }

        @Override
        public JavaType typeFromId(DatabindContext context, String id) throws InvalidTypeIdException {
            Class<?> declared = _baseType.getRawClass();
            for (CollectionKind kind : CollectionKind.values()) {
                if (kind.id().equals(id)) {
                    return declared.isAssignableFrom(kind.implementation())
                            ? context.constructSpecializedType(_baseType, kind.implementation())
                            : _baseType;
                }
            }
            Class<?> allowed = classes.allowed(id, declared)
                    .orElseThrow(() -> new InvalidTypeIdException(
                            null,
                            "the row names the class " + id + " where " + declared.getName()
                                    + " is declared, and this application does not trust that class there",
                            _baseType,
                            id));
            return context.constructSpecializedType(_baseType, allowed);
        }

        @Override
        public JsonTypeInfo.Id getMechanism() {
            return JsonTypeInfo.Id.CUSTOM;
        }
    }
}
