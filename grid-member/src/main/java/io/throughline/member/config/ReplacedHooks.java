package io.throughline.member.config;

import com.hazelcast.config.SerializationConfig;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the hooks in the user's jars whose factory or serializer hazelcast.yaml names too. Release 0.2.0 loaded no hooks and needed
 * such entries, but Hazelcast does not start with both. Thread-safe.
 */
record ReplacedHooks(SerializationConfig settings, ClassLoader jars) {

    boolean include(String service, String hook) {
        return switch (service) {
            case "com.hazelcast.DataSerializerHook" ->
                answersOneOf(
                        hook,
                        "getFactoryId",
                        settings.getDataSerializableFactoryClasses().keySet());
            case "com.hazelcast.PortableHook" -> answersOneOf(hook, "getFactoryId", portableFactories());
            case "com.hazelcast.SerializerHook" ->
                answersOneOf(
                        hook,
                        "getSerializationType",
                        settings.getSerializerConfigs().stream()
                                .map(serializer -> serializer.getTypeClassName())
                                .collect(Collectors.toSet()));
            default -> false;
        };
    }

    @SuppressWarnings("removal") // Applications still use Portable.
    private Set<Integer> portableFactories() {
        return settings.getPortableFactoryClasses().keySet();
    }

    /** This uses reflection, because two of the hooks' interfaces are internal to Hazelcast. */
    private boolean answersOneOf(String hook, String getter, Set<?> configured) {
        if (configured.isEmpty()) {
            return false;
        }
        try {
            Constructor<?> constructor = jars.loadClass(hook).getDeclaredConstructor();
            Method method = constructor.getDeclaringClass().getMethod(getter);
            constructor.setAccessible(true);
            method.setAccessible(true);
            Object answer = method.invoke(constructor.newInstance());
            return configured.contains(answer instanceof Class<?> type ? type.getName() : answer);
        } catch (ReflectiveOperationException | LinkageError unusable) {
            return false; // Hazelcast reports such a hook.
        }
    }
}
