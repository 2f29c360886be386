package io.throughline.commands;

import static java.util.function.Function.identity;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the public Java API in the form of docs/public/java.txt. The API is the public types of four packages, and every type of ours
 * that their signatures lead to, in any package and any jar.
 *
 * <p>japicmp and Revapi compare two sets of jars. No repository holds the jars of our releases, so every run would have to compile them.
 */
final class JavaApi {

    private static final List<String> PACKAGES = List.of(
            "io.throughline.mapstore", "io.throughline.client", "io.throughline.localpostgres", "io.throughline.tls");

    private static final Pattern OUR_TYPE = Pattern.compile("io\\.throughline\\.([a-z]+\\.)+[A-Z][\\w$]*");

    private JavaApi() {}

    static Stream<String> lines() {
        return reachableFrom(new ClassFileImporter()
                        .importPackages(PACKAGES).stream()
                                .filter(type -> PACKAGES.contains(type.getPackageName()))
                                .<Class<?>>map(JavaClass::reflect)
                                .toList())
                .stream()
                .flatMap(type -> signatures(type).map(member -> shortened(type.getTypeName() + ": " + member)));
    }

    /** Returns the public ones among these types and among all that they expose. */
    private static Set<Class<?>> reachableFrom(List<Class<?>> roots) {
        Set<Class<?>> found = new HashSet<>();
        Deque<Class<?>> waiting = new ArrayDeque<>(roots);
        while (!waiting.isEmpty()) {
            Class<?> type = waiting.remove();
            if (isPublic(type) && found.add(type)) {
                // The text of a signature also names the arguments and bounds of its generic types.
                signatures(type)
                        .flatMap(signature -> OUR_TYPE.matcher(signature).results())
                        .map(MatchResult::group)
                        .forEach(name -> waiting.add(load(name)));
            }
        }
        return found;
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, JavaApi.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean isPublic(Class<?> type) {
        Class<?> around = type.getEnclosingClass();
        return Modifier.isPublic(type.getModifiers()) && (around == null || isPublic(around));
    }

    private static Stream<String> signatures(Class<?> type) {
        Stream<String> supertypes = Stream.concat(
                        Stream.ofNullable(type.getGenericSuperclass()), Arrays.stream(type.getGenericInterfaces()))
                .filter(supertype -> supertype != Object.class)
                .map(supertype -> "is " + supertype.getTypeName());
        Stream<String> methods = Arrays.stream(type.getMethods())
                .filter(method -> !method.isSynthetic() && isOurs(method))
                .map(method -> method.toGenericString()
                        .replace(method.getDeclaringClass().getTypeName() + ".", ""));
        Stream<String> fields = Arrays.stream(type.getFields())
                .map(field -> field.toGenericString().replace(type.getTypeName() + ".", ""));
        return Stream.of(
                        // The lists of earlier releases do not say which types are sealed.
                        Stream.of(type.toGenericString().replace(" sealed ", " ")),
                        supertypes,
                        Arrays.stream(type.getConstructors()).map(Constructor::toGenericString),
                        methods,
                        fields)
                .flatMap(identity());
    }

    private static boolean isOurs(Method method) {
        return method.getDeclaringClass().getName().startsWith("io.throughline.")
                && !Set.of("equals", "hashCode", "toString").contains(method.getName());
    }

    /** What is left can be read, and no caller notices the rest. */
    private static String shortened(String signature) {
        return signature.replaceAll("\\bjava\\.([a-z]+\\.)+|\\bio\\.throughline\\.|\\b(public|synchronized) ", "");
    }
}
