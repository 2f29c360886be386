package io.throughline.member.config;

import com.hazelcast.config.SerializationConfig;
import com.hazelcast.config.SerializerConfig;
import com.hazelcast.nio.serialization.Serializer;
import com.hazelcast.nio.serialization.SerializerHook;
import com.hazelcast.throughline.AddOnSerializer;
import io.throughline.member.process.ExitCode;
import io.throughline.member.process.MemberStartException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * Tries the serialization hooks of the user's jars before Hazelcast does, whose errors name no jar. It keeps two kinds of hooks from
 * Hazelcast. One has a factory or serializer that hazelcast.yaml names too: release 0.2.0 loaded no hooks and needed such entries, but
 * Hazelcast does not start with both. The other needs an {@link AddOnSerializer}, which goes into the settings. Not thread-safe.
 */
final class JarHooks {

    private static final String FACTORIES = "com.hazelcast.DataSerializerHook";
    private static final String PORTABLE_FACTORIES = "com.hazelcast.PortableHook";
    private static final String SERIALIZERS = "com.hazelcast.SerializerHook";

    private record Hook(Path jar, String service, String name) {

        boolean isOfAddOn() {
            return name.startsWith("com.hazelcast.");
        }
    }

    private record Id(String service, Object number) {}

    private final SerializationConfig settings;
    private final MemberJarsLoader loader;
    private final Set<String> tried = new HashSet<>();
    private final Map<Id, Hook> ids = new HashMap<>();

    JarHooks(SerializationConfig settings, MemberJarsLoader loader) {
        this.settings = settings;
        this.loader = loader;
    }

    /** @throws MemberStartException if Hazelcast would not start with one of the jar's hooks */
    void prepare(Path jar) throws IOException {
        for (String service : List.of(FACTORIES, PORTABLE_FACTORIES, SERIALIZERS)) {
            for (String name : namesIn(jar, service)) {
                if (!MemberJarsLoader.hides(name) && tried.add(service + " " + name)) {
                    prepare(new Hook(jar, service, name));
                }
            }
        }
    }

    private static List<String> namesIn(Path file, String service) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            JarEntry entry = jar.getJarEntry(MemberJarsLoader.SERVICES + service);
            if (entry == null) {
                return List.of();
            }
            try (InputStream content = jar.getInputStream(entry)) {
                return new String(content.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .map(MemberJarsLoader::classIn)
                        .filter(name -> !name.isEmpty())
                        .toList();
            }
        }
    }

    /** This uses reflection, because two of the hooks' interfaces are internal to Hazelcast. */
    private void prepare(Hook hook) {
        try {
            Class<?> type = loader.loadClass(hook.name());
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            Object instance = constructor.newInstance();
            if (!hook.service().equals(SERIALIZERS)) {
                Method factoryId = type.getMethod("getFactoryId");
                factoryId.setAccessible(true);
                prepareFactory(hook, factoryId.invoke(instance));
            } else if (instance instanceof SerializerHook<?> serializers) {
                prepareSerializer(hook, serializers);
            }
        } catch (ClassNotFoundException missing) {
            // Hazelcast skips the missing hooks of its add-ons.
            if (!hook.isOfAddOn()) {
                throw unusable(hook, missing);
            }
        } catch (InvocationTargetException failure) {
            throw unusable(hook, failure.getTargetException());
        } catch (MemberStartException refusal) {
            throw refusal;
        } catch (ReflectiveOperationException | LinkageError | RuntimeException failure) {
            throw unusable(hook, failure);
        }
    }

    @SuppressWarnings("removal") // Applications still use Portable.
    private void prepareFactory(Hook hook, Object id) {
        Map<Integer, String> configured = hook.service().equals(FACTORIES)
                ? settings.getDataSerializableFactoryClasses()
                : settings.getPortableFactoryClasses();
        if (id instanceof Integer number && configured.containsKey(number)) {
            loader.withhold(hook.service(), hook.name());
        } else {
            claim(hook, id);
        }
    }

    private void prepareSerializer(Hook hook, SerializerHook<?> instance) {
        // The hook of an add-on has no type if the library that it serves is absent.
        Class<?> type = instance.getSerializationType();
        if (type == null) {
            return;
        }
        if (settings.getSerializerConfigs().stream()
                .anyMatch(given -> type.getName().equals(given.getTypeClassName()))) {
            loader.withhold(hook.service(), hook.name());
            return;
        }
        Serializer serializer = serializerOf(instance);
        if (serializer == null || serializer.getTypeId() > 0) {
            return;
        }
        if (!hook.isOfAddOn()) {
            throw refusal(
                    hook,
                    "has the type id " + serializer.getTypeId()
                            + ". Give it a positive one, because the others are Hazelcast's, or remove the jar");
        }
        claim(hook, serializer.getTypeId());
        loader.withhold(hook.service(), hook.name());
        settings.addSerializerConfig(
                new SerializerConfig().setTypeClass(type).setImplementation(new AddOnSerializer(instance, serializer)));
    }

    /** Returns null for a hook that makes its serializer only when it is given the member's serialization service. */
    private static @Nullable Serializer serializerOf(SerializerHook<?> hook) {
        try {
            return hook.createSerializer();
        } catch (UnsupportedOperationException needsService) {
            return null;
        }
    }

    private void claim(Hook hook, Object id) {
        Hook earlier = ids.putIfAbsent(new Id(hook.service(), id), hook);
        if (earlier != null) {
            throw refusal(
                    hook,
                    "has the id " + id + ", as " + earlier.name() + " in " + earlier.jar()
                            + " has. Remove one of the jars, or give one hook another id");
        }
    }

    private static MemberStartException unusable(Hook hook, Throwable failure) {
        return refusal(
                hook,
                "can't be loaded (" + failure
                        + "). Add the jars that it depends on, use a version for this Hazelcast and this Java, or remove the jar");
    }

    private static MemberStartException refusal(Hook hook, String fault) {
        return new MemberStartException(
                ExitCode.CONFIG, hook.jar() + " has the serialization hook " + hook.name() + ", which " + fault);
    }
}
