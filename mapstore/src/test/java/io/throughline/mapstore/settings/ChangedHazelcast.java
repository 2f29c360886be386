package io.throughline.mapstore.settings;

import com.hazelcast.config.Config;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** A copy of Hazelcast's jar with changes that a new version could make, and that leave Hazelcast itself working. */
final class ChangedHazelcast {

    private final Path jar;

    ChangedHazelcast(Path folder) throws IOException, URISyntaxException {
        this.jar = Files.copy(original(), folder.resolve("changed-hazelcast.jar"));
    }

    static Path original() throws URISyntaxException {
        return Path.of(
                Config.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    Path jar() {
        return jar;
    }

    /** The field must be private, and unknown to nested classes. */
    ChangedHazelcast renameField(Class<?> type, String field) throws IOException {
        Function<String, String> renamed = name -> name.equals(field) ? name + "Renamed" : name;
        return change(type, writer -> new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
                return super.visitField(access, renamed.apply(name), descriptor, signature, value);
            }

            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] thrown) {
                return new MethodVisitor(api, super.visitMethod(access, name, descriptor, signature, thrown)) {
                    @Override
                    public void visitFieldInsn(int opcode, String owner, String used, String ofField) {
                        super.visitFieldInsn(opcode, owner, renamed.apply(used), ofField);
                    }
                };
            }
        });
    }

    /** Makes a class call a method of an interface, which has no parameters, through a class of its own. */
    ChangedHazelcast callThroughHelper(Class<?> type, Class<?> target, String method)
            throws IOException, NoSuchMethodException {
        String helper = Type.getInternalName(type) + "Helper";
        String called = Type.getMethodDescriptor(target.getMethod(method));
        String ofHelper = called.replace("()", "(" + Type.getDescriptor(target) + ")");
        ClassWriter added = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        added.visit(Opcodes.V17, 0, helper, null, "java/lang/Object", null);
        MethodVisitor call = added.visitMethod(Opcodes.ACC_STATIC, method, ofHelper, null, null);
        call.visitVarInsn(Opcodes.ALOAD, 0);
        call.visitMethodInsn(Opcodes.INVOKEINTERFACE, Type.getInternalName(target), method, called, true);
        call.visitInsn(Opcodes.ARETURN);
        call.visitMaxs(0, 0);
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            Files.write(files.getPath(helper + ".class"), added.toByteArray());
        }
        return changeMethods(type, next -> new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
                if (owner.equals(Type.getInternalName(target)) && name.equals(method)) {
                    super.visitMethodInsn(Opcodes.INVOKESTATIC, helper, name, ofHelper, false);
                } else {
                    super.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
                }
            }
        });
    }

    /** Replaces a text in the bodies of a class's methods. */
    ChangedHazelcast replaceText(Class<?> type, String text, String replacement) throws IOException {
        return changeMethods(type, next -> new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitLdcInsn(Object value) {
                super.visitLdcInsn(value.equals(text) ? replacement : value);
            }
        });
    }

    private ChangedHazelcast changeMethods(Class<?> type, Function<MethodVisitor, MethodVisitor> change)
            throws IOException {
        return change(type, writer -> new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] thrown) {
                return change.apply(super.visitMethod(access, name, descriptor, signature, thrown));
            }
        });
    }

    private ChangedHazelcast change(Class<?> type, Function<ClassWriter, ClassVisitor> change) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            Path file = files.getPath(Type.getInternalName(type) + ".class");
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            new ClassReader(Files.readAllBytes(file)).accept(change.apply(writer), 0);
            Files.write(file, writer.toByteArray());
        }
        return this;
    }
}
