package io.throughline.torture.sabotage;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Empties a method of a class file: it does nothing, returns false, or returns its one argument. Stateless. */
final class Emptied {

    private Emptied() {}

    /**
     * @param inherited whether the method is left out altogether, so that the one that it overrides runs
     * @throws IllegalArgumentException if there is none of this name, or it has to return something else
     */
    static byte[] in(byte[] classFile, String method, boolean inherited) {
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        boolean[] found = new boolean[1];
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public @Nullable MethodVisitor visitMethod(
                            int access,
                            String name,
                            String descriptor,
                            @Nullable String signature,
                            String @Nullable [] exceptions) {
                        if (!name.equals(method)) {
                            return super.visitMethod(access, name, descriptor, signature, exceptions);
                        }
                        found[0] = true;
                        if (!inherited) {
                            write(super.visitMethod(access, name, descriptor, signature, exceptions), descriptor);
                        }
                        return null;
                    }
                },
                0);
        if (!found[0]) {
            throw new IllegalArgumentException("there is no method named " + method);
        }
        return writer.toByteArray();
    }

    private static void write(MethodVisitor body, String descriptor) {
        Type returned = Type.getReturnType(descriptor);
        body.visitCode();
        if (returned.equals(Type.BOOLEAN_TYPE)) {
            body.visitInsn(Opcodes.ICONST_0);
            body.visitInsn(Opcodes.IRETURN);
        } else if (returned.equals(Type.VOID_TYPE)) {
            body.visitInsn(Opcodes.RETURN);
        } else if (List.of(Type.getArgumentTypes(descriptor)).equals(List.of(returned))) {
            body.visitVarInsn(returned.getOpcode(Opcodes.ILOAD), 1);
            body.visitInsn(returned.getOpcode(Opcodes.IRETURN));
        } else {
            throw new IllegalArgumentException("a method that returns " + returned + " can't be empty");
        }
        body.visitMaxs(0, 0);
        body.visitEnd();
    }
}
