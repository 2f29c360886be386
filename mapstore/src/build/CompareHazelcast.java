import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Prints what differs between two jars of Hazelcast in the internal classes that Throughline uses. The script {@code
 * mapstore/compare-hazelcast} runs it.
 *
 * <p>It compares the listed classes with their nested classes and private members. It also compares <i>related</i> classes, whose
 * fields a hook may reach: the superclasses, and the implementations of each listed interface that has at most two. Its lines mean:
 *
 * <ul>
 *   <li>{@code added}, {@code removed}: A class, field or method exists in one version only. A renamed one appears as both.
 *   <li>{@code declared}: Its modifiers, its supertypes or its constant value have changed.
 *   <li>{@code type}: A field's type is now in another package.
 *   <li>{@code body}: A method's instructions have changed.
 * </ul>
 *
 * <p>The arguments are the list of those classes, the old jar and the new jar.
 */
public final class CompareHazelcast {

    /** Hooks reach the fields of a service through its interface. An interface with more implementations than this is not a service. */
    private static final int FEW_IMPLEMENTATIONS = 2;

    /** @param declaration the modifiers, with the value of a constant or the supertypes of a class */
    private record Part(String declaration, List<String> bodies) {}

    private CompareHazelcast() {}

    public static void main(String[] arguments) throws IOException {
        Set<String> listed = Files.readAllLines(Path.of(arguments[0])).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.replace('.', '/'))
                .collect(Collectors.toSet());
        Map<String, List<ClassReader>> before = read(arguments[1]);
        Map<String, List<ClassReader>> after = read(arguments[2]);
        Set<String> compared = new TreeSet<>(withRelatives(listed, before));
        compared.addAll(withRelatives(listed, after));

        List<String> changed = new ArrayList<>();
        for (String name : compared) {
            List<String> differences = differences(parts(before.get(name)), parts(after.get(name)));
            if (!differences.isEmpty()) {
                changed.add(name);
                System.out.println(name.replace('/', '.') + (listed.contains(name) ? "" : " (related)"));
                differences.forEach(line -> System.out.println("  " + line));
            }
        }
        long ofListed = changed.stream().filter(listed::contains).count();
        System.out.printf(
                "Changed: %d of %d listed classes, and %d of %d related classes.%n",
                ofListed, listed.size(), changed.size() - ofListed, compared.size() - listed.size());
    }

    /** Returns each top-level class together with its nested classes. */
    private static Map<String, List<ClassReader>> read(String jar) throws IOException {
        Map<String, List<ClassReader>> classes = new HashMap<>();
        try (ZipFile zip = new ZipFile(jar)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().matches("com/hazelcast/(?!shaded/).*\\.class")) {
                    ClassReader type = new ClassReader(zip.getInputStream(entry));
                    classes.computeIfAbsent(outer(type.getClassName()), first -> new ArrayList<>())
                            .add(type);
                }
            }
        }
        if (classes.isEmpty()) {
            throw new IOException(jar + " has no classes of Hazelcast");
        }
        return classes;
    }

    /** Adds the implementations of services and all superclasses, whose private fields we use without naming their classes. */
    private static Set<String> withRelatives(Set<String> listed, Map<String, List<ClassReader>> jar) {
        Map<String, String> superclasses = new HashMap<>();
        Map<String, Set<String>> implementations = new HashMap<>();
        jar.values().stream().flatMap(List::stream).forEach(type -> {
            superclasses.put(type.getClassName(), type.getSuperName());
            for (String implemented : type.getInterfaces()) {
                implementations
                        .computeIfAbsent(implemented, first -> new TreeSet<>())
                        .add(outer(type.getClassName()));
            }
        });
        Set<String> names = new TreeSet<>(listed);
        listed.stream()
                .map(name -> implementations.getOrDefault(name, Set.of()))
                .filter(found -> found.size() <= FEW_IMPLEMENTATIONS)
                .forEach(names::addAll);
        for (String name : List.copyOf(names)) {
            Stream.iterate(superclasses.get(name), superclasses::containsKey, superclasses::get)
                    .forEach(parent -> names.add(outer(parent)));
        }
        return names;
    }

    private static List<String> differences(Map<String, Part> before, Map<String, Part> after) {
        if (before.isEmpty() != after.isEmpty()) {
            return List.of(before.isEmpty() ? "added" : "removed");
        }
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        List<String> lines = new ArrayList<>();
        for (String name : names) {
            Part old = before.get(name);
            Part now = after.get(name);
            if (old == null) {
                lines.add("added    " + name + " [" + now.declaration() + "]");
            } else if (now == null) {
                lines.add("removed  " + name + " [" + old.declaration() + "]");
            } else if (!old.declaration().equals(now.declaration())) {
                lines.add("declared " + name + " [" + old.declaration() + "] -> [" + now.declaration() + "]");
            }
            if (old != null && now != null && !old.bodies().equals(now.bodies())) {
                lines.add((name.contains("(") ? "body     " : "type     ") + name);
            }
        }
        return lines;
    }

    private static Map<String, Part> parts(List<ClassReader> types) {
        Map<String, Part> parts = new TreeMap<>();
        for (ClassReader type : types == null ? List.<ClassReader>of() : types) {
            type.accept(new Parts(parts), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        }
        return parts;
    }

    private static String outer(String name) {
        return name.split("\\$")[0];
    }

    private static String simple(String name) {
        return name.replaceAll(".*[./]", "");
    }

    /** The compiler numbers the lambdas of a class, so one more would make all later ones look changed. */
    private static String unnumbered(String method) {
        return method.replaceAll("^(lambda\\$.*)\\$\\d+$", "$1");
    }

    private static String modifiers(int access) {
        return Modifier.toString(access & 0xFFF).replaceFirst("^$", "package");
    }

    /** Collects the declaration, fields and methods of one class. */
    private static final class Parts extends ClassVisitor {

        private final Map<String, Part> parts;
        private String owner = "";

        Parts(Map<String, Part> parts) {
            super(Opcodes.ASM9);
            this.parts = parts;
        }

        @Override
        public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
            owner = simple(name);
            String supertypes = Stream.concat(Stream.of(parent), Stream.of(interfaces))
                    .map(CompareHazelcast::simple)
                    .collect(Collectors.joining(", "));
            parts.put(owner, new Part(modifiers(access & ~Opcodes.ACC_SUPER) + " extends " + supertypes, List.of()));
        }

        @Override
        public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
            parts.put(
                    owner + "." + name + ": " + simple(Type.getType(descriptor).getClassName()),
                    new Part(modifiers(access) + (value == null ? "" : " = " + value), List.of(descriptor)));
            return null;
        }

        /** Each method is copied into a class of its own, so that its bytes do not depend on the constants of the others. */
        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            String parameters = Stream.of(Type.getArgumentTypes(descriptor))
                    .map(type -> simple(type.getClassName()))
                    .collect(Collectors.joining(", ", "(", ")"));
            Part part = parts.computeIfAbsent(
                    owner + "." + unnumbered(name) + parameters + ": "
                            + simple(Type.getReturnType(descriptor).getClassName()),
                    first -> new Part(
                            modifiers(access & ~(Opcodes.ACC_BRIDGE | Opcodes.ACC_VARARGS)), new ArrayList<>()));
            ClassWriter alone = new ClassWriter(0);
            alone.visit(Opcodes.V17, 0, "Alone", null, "java/lang/Object", null);
            return new MethodVisitor(Opcodes.ASM9, alone.visitMethod(0, "method", descriptor, null, null)) {
                @Override
                public void visitInvokeDynamicInsn(String called, String type, Handle bootstrap, Object... constants) {
                    Object[] plain = Arrays.stream(constants)
                            .map(constant -> constant instanceof Handle method
                                    ? method.getOwner() + unnumbered(method.getName()) + method.getDesc()
                                    : constant)
                            .toArray();
                    super.visitInvokeDynamicInsn(called, type, bootstrap, plain);
                }

                @Override
                public void visitEnd() {
                    part.bodies().add(HexFormat.of().formatHex(alone.toByteArray()));
                }
            };
        }
    }
}
