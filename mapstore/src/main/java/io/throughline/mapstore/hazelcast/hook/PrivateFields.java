package io.throughline.mapstore.hazelcast.hook;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.function.UnaryOperator;

/** Fields that Hazelcast keeps to itself. Each throws a ReflectiveOperationException where this Hazelcast has other ones. */
public final class PrivateFields {

    private PrivateFields() {}

    public static Object get(Class<?> declaring, String name, Object owner) throws ReflectiveOperationException {
        return field(declaring, name).get(owner);
    }

    public static void set(Class<?> declaring, String name, Object owner, Object value)
            throws ReflectiveOperationException {
        field(declaring, name).set(owner, value);
    }

    /** Replaces a field's value with one that is made from it. */
    @SuppressWarnings("unchecked") // The wrapper's own cast checks the type.
    static <T> void wrap(Class<?> declaring, String name, Object owner, UnaryOperator<T> wrapper)
            throws ReflectiveOperationException {
        set(declaring, name, owner, wrapper.apply((T) get(declaring, name, owner)));
    }

    /** Checks that a class declares these fields. */
    public static void require(Class<?> declaring, String... names) throws ReflectiveOperationException {
        for (String name : names) {
            field(declaring, name);
        }
    }

    private static Field field(Class<?> declaring, String name) throws ReflectiveOperationException {
        Field field = declaring.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** For what is read on each operation. */
    public static VarHandle handle(Class<?> declaring, String name, Class<?> type) throws ReflectiveOperationException {
        return MethodHandles.privateLookupIn(declaring, MethodHandles.lookup()).findVarHandle(declaring, name, type);
    }
}
