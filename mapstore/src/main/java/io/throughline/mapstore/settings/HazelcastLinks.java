package io.throughline.mapstore.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Everything of Hazelcast that this library uses or overrides. The build writes the list ({@code src/build/ListHazelcastLinks.java}),
 * and this class has the JVM resolve each line. No class is initialized by that. Immutable.
 *
 * <p>The first line of the list is Hazelcast's version. Each other line has one of these forms, with names and descriptors as in a
 * class file:
 *
 * <pre>
 * CLASS|INTERFACE type                    a type of Hazelcast
 * CONCRETE type                           a class of ours that must implement all that it inherits from Hazelcast
 * member-kind owner name descriptor user  a member that our class "user" calls, reads, writes or overrides
 * </pre>
 */
record HazelcastLinks(String compiledAgainst, List<String> links) {

    static final String RESOURCE = "io/throughline/mapstore/settings/hazelcast-links.txt";

    private static final ClassLoader LOADER = HazelcastLinks.class.getClassLoader();

    /** Hazelcast 5.6.0 lacks some of what these classes of ours use. Their failure to link is caught, and the member serves without them. */
    private static final List<String> OPTIONAL_USERS = List.of("/ClassAdvice", "/SerializationFilters$Compact");

    private enum MemberKind {
        CONSTRUCTOR,
        METHOD,
        STATIC_METHOD,
        FIELD,
        STATIC_FIELD
    }

    /** Empty where the classes were compiled without Maven, or repackaged without their resources. */
    static Optional<HazelcastLinks> read() {
        try (InputStream list = HazelcastLinks.class.getResourceAsStream("/" + RESOURCE)) {
            if (list == null) {
                return Optional.empty();
            }
            List<String> lines = new String(list.readAllBytes(), UTF_8).lines().toList();
            return Optional.of(new HazelcastLinks(lines.get(0), lines.subList(1, lines.size())));
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + RESOURCE, e);
        }
    }

    /** Says in words where the Hazelcast on the class path differs from the list. */
    List<String> mismatches() {
        return links.stream()
                .filter(link -> OPTIONAL_USERS.stream().noneMatch(link::endsWith))
                .flatMap(link -> mismatch(link.split(" ")).stream())
                .distinct()
                .toList();
    }

    private static Optional<String> mismatch(String[] words) {
        String type = words[1].replace('/', '.');
        try {
            return switch (words[0]) {
                case "CLASS", "INTERFACE" ->
                    load(type).isInterface() == words[0].equals("INTERFACE")
                            ? Optional.empty()
                            : Optional.of(type + " has changed between class and interface");
                case "CONCRETE" -> unimplemented(load(type)).map(method -> type + " does not implement " + method);
                default -> {
                    resolve(MemberKind.valueOf(words[0]), load(type), words[2], words[3], load(words[4]));
                    yield Optional.empty();
                }
            };
        } catch (ClassNotFoundException | TypeNotPresentException | LinkageError e) {
            return Optional.of("a class is missing or has changed: " + e.getMessage());
        } catch (ReflectiveOperationException e) {
            return Optional.of(type + "." + words[2] + " is missing or has changed");
        }
    }

    private static Class<?> load(String type) throws ClassNotFoundException {
        return Class.forName(type.replace('/', '.'), false, LOADER);
    }

    private static void resolve(MemberKind kind, Class<?> owner, String name, String descriptor, Class<?> user)
            throws ReflectiveOperationException {
        // A protected constructor may be called by a subclass, but only its own class can look it up.
        Class<?> caller = kind == MemberKind.CONSTRUCTOR && owner == user.getSuperclass() ? owner : user;
        Lookup lookup = MethodHandles.privateLookupIn(caller, MethodHandles.lookup());
        MethodType type = MethodType.fromMethodDescriptorString(
                descriptor.startsWith("(") ? descriptor : "()" + descriptor, LOADER);
        MethodHandle unused = switch (kind) {
            case CONSTRUCTOR -> lookup.findConstructor(owner, type);
            case METHOD -> lookup.findVirtual(owner, name, type);
            case STATIC_METHOD -> lookup.findStatic(owner, name, type);
            case FIELD -> lookup.findGetter(owner, name, type.returnType());
            case STATIC_FIELD -> lookup.findStaticGetter(owner, name, type.returnType());
        };
    }

    /** Finds an inherited method that would throw an AbstractMethodError. */
    private static Optional<Method> unimplemented(Class<?> concrete) {
        List<Method> inherited = new ArrayList<>(List.of(concrete.getMethods()));
        for (Class<?> type = concrete; type != null; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (Modifier.isProtected(method.getModifiers())
                        && inherited.stream().noneMatch(nearer -> haveSameSignature(nearer, method))) {
                    inherited.add(method);
                }
            }
        }
        return inherited.stream()
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .findFirst();
    }

    private static boolean haveSameSignature(Method one, Method other) {
        return one.getName().equals(other.getName())
                && Arrays.equals(one.getParameterTypes(), other.getParameterTypes());
    }
}
