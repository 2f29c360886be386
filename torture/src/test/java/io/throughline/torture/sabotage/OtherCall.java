package io.throughline.torture.sabotage;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Makes a class call {@link BrokenCalls} wherever it calls an instance method of this name.
 *
 * @param owner the calling class, as in class files
 */
record OtherCall(String owner, String method) {

    /** @throws IllegalArgumentException if the class makes no such call, or if no replacement has its parameters */
    byte[] applied(byte[] classFile) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        List<String> needed = new ArrayList<>();
        new ClassReader(classFile)
                .accept(
                        new ClassVisitor(Opcodes.ASM9, writer) {
                            @Override
                            public MethodVisitor visitMethod(
                                    int access,
                                    String name,
                                    String descriptor,
                                    @Nullable String signature,
                                    String @Nullable [] exceptions) {
                                return redirecting(
                                        super.visitMethod(access, name, descriptor, signature, exceptions), needed);
                            }
                        },
                        0);
        List<String> offered = Stream.of(BrokenCalls.class.getMethods())
                .filter(each -> each.getName().equals(method))
                .map(Type::getMethodDescriptor)
                .toList();
        if (needed.isEmpty() || !offered.containsAll(needed)) {
            throw new IllegalArgumentException(this + " needs " + needed + ", but BrokenCalls has " + offered);
        }
        return writer.toByteArray();
    }

    private MethodVisitor redirecting(MethodVisitor body, List<String> needed) {
        return new MethodVisitor(Opcodes.ASM9, body) {
            @Override
            public void visitMethodInsn(
                    int opcode, String receiver, String name, String descriptor, boolean ofInterface) {
                if (!name.equals(method)) {
                    super.visitMethodInsn(opcode, receiver, name, descriptor, ofInterface);
                    return;
                }
                String widened = descriptor.replace("(", "(L" + receiver + ";").replace(")", "Ljava/lang/Object;)");
                needed.add(widened);
                super.visitVarInsn(Opcodes.ALOAD, 0);
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC, Type.getInternalName(BrokenCalls.class), name, widened, false);
            }
        };
    }
}
