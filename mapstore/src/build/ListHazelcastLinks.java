import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A step of the build: lists every class, method and field of Hazelcast that the compiled classes use or override. {@code
 * HazelcastLinks} describes the list, and checks it when a member starts. The list is made here because only the Hazelcast that the
 * code was compiled against can tell which methods are overrides, and because a running program cannot list its own classes in every
 * kind of jar.
 *
 * <p>The arguments are the folder of the compiled classes and Hazelcast's version.
 */
public final class ListHazelcastLinks extends ClassVisitor {

    private static final String RESOURCE = "io/throughline/mapstore/settings/hazelcast-links.txt";
    private static final String CONSTRUCTOR = "<init>";

    private static final Map<String, Declarations> DECLARATIONS = new HashMap<>();

    private final Set<String> lines;
    private final String user;

    private ListHazelcastLinks(String user, Set<String> lines) {
        super(Opcodes.ASM9);
        this.user = user;
        this.lines = lines;
    }

    public static void main(String[] arguments) throws IOException {
        Path classes = Path.of(arguments[0]);
        Set<String> lines = new TreeSet<>();
        addLinksOf(classes, lines);
        // A member also runs grid-core and the handlers of grid-tls.
        addLinksBeside("io/throughline/mapstore/ErrorCode.class", lines);
        addLinksBeside("io/throughline/tls/channel/TlsChannel.class", lines);
        Files.writeString(classes.resolve(RESOURCE), arguments[1] + "\n" + String.join("\n", lines) + "\n");
    }

    /** Adds the package of a class file and its subpackages. Maven provides another module as a jar or as a folder. */
    private static void addLinksBeside(String classFile, Set<String> lines) throws IOException {
        URI file = URI.create(ClassLoader.getSystemResource(classFile).toString());
        try (FileSystem jar = file.getScheme().equals("jar") ? FileSystems.newFileSystem(file, Map.of()) : null) {
            addLinksOf(Path.of(file).getParent(), lines);
        }
    }

    private static void addLinksOf(Path classes, Set<String> lines) throws IOException {
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                ClassReader reader = new ClassReader(Files.readAllBytes(file));
                reader.accept(new ListHazelcastLinks(reader.getClassName(), lines), ClassReader.SKIP_DEBUG);
            }
        }
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        for (String supertype : hierarchy(user)) {
            if (isHazelcasts(supertype) && Declarations.of(user).parents.contains(supertype)) {
                useType(Type.getObjectType(supertype));
            }
            if (isHazelcasts(supertype) && (access & Opcodes.ACC_ABSTRACT) == 0) {
                add("CONCRETE", user);
            }
        }
    }

    @Override
    public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
        useType(Type.getType(descriptor));
        return null;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        useType(Type.getType(descriptor));
        if ((access & (Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE)) == 0 && !name.equals(CONSTRUCTOR)) {
            Declarations.of(user).parents.forEach(parent -> useMember("METHOD", parent, name, descriptor));
        }
        return new Instructions();
    }

    private final class Instructions extends MethodVisitor {

        Instructions() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            useType(Type.getObjectType(type));
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
            if (type != null) {
                useType(Type.getObjectType(type));
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
            useMember(isStatic ? "STATIC_FIELD" : "FIELD", owner, name, descriptor);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            useMethod(opcode == Opcodes.INVOKESTATIC, owner, name, descriptor);
        }

        @Override
        public void visitLdcInsn(Object constant) {
            if (constant instanceof Type type) {
                useType(type);
            } else if (constant instanceof Handle method && method.getTag() >= Opcodes.H_INVOKEVIRTUAL) {
                useMethod(
                        method.getTag() == Opcodes.H_INVOKESTATIC,
                        method.getOwner(),
                        method.getName(),
                        method.getDesc());
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... constants) {
            useType(Type.getType(descriptor));
            Stream.of(constants).forEach(this::visitLdcInsn);
            if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
                // A lambda overrides the method of its interface, whose descriptor is the first constant.
                String implemented = Type.getReturnType(descriptor).getInternalName();
                useMember("METHOD", implemented, name, ((Type) constants[0]).getDescriptor());
            }
        }
    }

    private void useMethod(boolean isStatic, String owner, String name, String descriptor) {
        useMember(
                name.equals(CONSTRUCTOR) ? "CONSTRUCTOR" : isStatic ? "STATIC_METHOD" : "METHOD",
                owner,
                name,
                descriptor);
    }

    /** The owner may be a class of ours that inherits the member from Hazelcast. */
    private void useMember(String kind, String owner, String name, String descriptor) {
        useType(Type.getObjectType(owner));
        String declaring = hierarchy(owner).stream()
                .filter(type -> Declarations.of(type).members.contains(name + descriptor))
                .findFirst()
                .orElse("");
        if (isHazelcasts(declaring)) {
            add(kind, owner, name, descriptor, user);
        }
    }

    private void useType(Type type) {
        if (type.getSort() == Type.METHOD) {
            Stream.of(type.getArgumentTypes()).forEach(this::useType);
            useType(type.getReturnType());
        } else if (type.getSort() == Type.ARRAY) {
            useType(type.getElementType());
        } else if (type.getSort() == Type.OBJECT && isHazelcasts(type.getInternalName())) {
            add(Declarations.of(type.getInternalName()).isInterface ? "INTERFACE" : "CLASS", type.getInternalName());
        }
    }

    private void add(String... words) {
        lines.add(String.join(" ", words));
    }

    private static boolean isHazelcasts(String type) {
        return type.startsWith("com/hazelcast/");
    }

    /** A type and its supertypes, nearest first, as far as they are ours or Hazelcast's. */
    private static List<String> hierarchy(String type) {
        List<String> types = new ArrayList<>();
        if (isHazelcasts(type) || type.startsWith("io/throughline/")) {
            types.add(type);
            Declarations.of(type).parents.forEach(parent -> types.addAll(hierarchy(parent)));
        }
        return types;
    }

    /** What one class file declares, without its private members. */
    private static final class Declarations extends ClassVisitor {

        final List<String> parents = new ArrayList<>();
        final Set<String> members = new HashSet<>();
        final boolean isInterface;

        static Declarations of(String type) {
            return DECLARATIONS.computeIfAbsent(type, Declarations::new);
        }

        private Declarations(String type) {
            super(Opcodes.ASM9);
            try {
                ClassReader reader = new ClassReader(type);
                isInterface = (reader.getAccess() & Opcodes.ACC_INTERFACE) != 0;
                parents.add(reader.getSuperName());
                parents.addAll(List.of(reader.getInterfaces()));
                reader.accept(this, ClassReader.SKIP_CODE);
            } catch (IOException e) {
                throw new UncheckedIOException("reading the class " + type, e);
            }
        }

        @Override
        public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
            declare(access, name + descriptor);
            return null;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            declare(access, name + descriptor);
            return null;
        }

        private void declare(int access, String member) {
            if ((access & Opcodes.ACC_PRIVATE) == 0) {
                members.add(member);
            }
        }
    }
}
