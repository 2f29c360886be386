package io.throughline.spring.cache;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * The code that uses a cache: an annotated method, or code that calls the {@code Cache} interface itself.
 *
 * @param name how a warning names it
 * @param type the type that its results are read as
 * @param declared the type that it expects. This differs for a Kotlin suspend function, whose method returns {@code Object}
 * @param replaces whether its results replace older ones, as with {@code @CachePut}; {@code @Cacheable} writes only after a miss
 */
record Caller(String name, JavaType type, JavaType declared, boolean replaces) {

    private static final TypeFactory TYPES = CacheJson.PLAIN.getTypeFactory();
    private static final String DIRECT = "a direct call of the Cache interface";

    static Caller of(CacheOperationInvocationContext<?> call) {
        Method method = call.getMethod();
        Class<?> bean = ClassUtils.getUserClass(call.getTarget());
        JavaType type =
                cached(TYPES.constructType(GenericTypeResolver.resolveType(method.getGenericReturnType(), bean)));
        boolean replaces = !(call.getOperation() instanceof CacheableOperation);
        return new Caller(
                ClassUtils.getQualifiedMethodName(method, bean),
                replaces ? widest(type) : type,
                KotlinDetector.isSuspendingFunction(method) ? resumedWith(method, bean) : type,
                replaces);
    }

    /** A suspend function has a hidden last parameter, a {@code Continuation<? super Result>}. */
    private static JavaType resumedWith(Method method, Class<?> bean) {
        return resolved(
                ResolvableType.forMethodParameter(method, method.getParameterCount() - 1, bean)
                        .getGeneric(0),
                0);
    }

    /** Jackson would take a wildcard with a lower bound for Object. The depth is limited, because a type's bound can name that type. */
    private static JavaType resolved(ResolvableType type, int depth) {
        return !type.hasGenerics() || depth > 8
                ? TYPES.constructType(type.toClass())
                : TYPES.constructParametricType(
                        type.toClass(),
                        Arrays.stream(type.getGenerics())
                                .map(each -> resolved(each, depth + 1))
                                .toArray(JavaType[]::new));
    }

    /** A direct call that reads a result as this class. */
    static Caller reading(Class<?> type) {
        return new Caller(DIRECT, TYPES.constructType(type), TYPES.constructType(type), false);
    }

    /** A direct call that writes this result, which is all there is to tell its type from. */
    static Caller writing(@Nullable Object result) {
        Class<?> type =
                result == null || CollectionKind.of(result.getClass()).isPresent() ? Object.class : result.getClass();
        return new Caller(DIRECT, widest(TYPES.constructType(type)), TYPES.constructType(type), true);
    }

    boolean isDirect() {
        return name.equals(DIRECT);
    }

    /** Spring caches the content of an Optional, a future or a Mono, and the elements of a Flux as a list. */
    private static JavaType cached(JavaType returned) {
        if (returned.hasRawClass(Optional.class) || returned.isTypeOrSubTypeOf(CompletableFuture.class)) {
            return returned.containedTypeOrUnknown(0);
        }
        ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(returned.getRawClass());
        if (adapter == null) {
            // A row that names the class of a number names its box.
            return returned.isPrimitive()
                    ? TYPES.constructType(ClassUtils.resolvePrimitiveIfNecessary(returned.getRawClass()))
                    : returned;
        }
        JavaType element = returned.containedTypeOrUnknown(0);
        return adapter.isMultiValue() ? TYPES.constructCollectionType(List.class, element) : element;
    }

    /**
     * Returns the highest concrete class of the application that a type extends. A replaced result is read by another method, which
     * may declare that class, and would take the plain JSON of a subclass for an instance of it.
     */
    private static JavaType widest(JavaType type) {
        JavaType widest = type;
        for (JavaType parent = type.getSuperClass();
                parent != null && !ResultClasses.isOfJdk(parent.getRawClass());
                parent = parent.getSuperClass()) {
            if (parent.isConcrete()) {
                widest = parent;
            }
        }
        return widest;
    }
}
