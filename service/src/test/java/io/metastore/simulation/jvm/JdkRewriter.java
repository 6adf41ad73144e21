package io.metastore.simulation.jvm;

import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Gives the JDK's locks, queues and pools virtual time, and its immutable sets and maps the same
 * order in each JVM.
 */
final class JdkRewriter extends MethodVisitor {
    /** With their nested classes. */
    static final List<String> CLASSES =
            List.of(
                    "java.util.ImmutableCollections",
                    "java.util.concurrent.CompletableFuture",
                    "java.util.concurrent.FutureTask",
                    "java.util.concurrent.LinkedTransferQueue",
                    "java.util.concurrent.ScheduledThreadPoolExecutor",
                    "java.util.concurrent.SynchronousQueue",
                    "java.util.concurrent.locks.AbstractQueuedLongSynchronizer",
                    "java.util.concurrent.locks.AbstractQueuedSynchronizer",
                    "java.util.concurrent.locks.LockSupport",
                    "java.util.concurrent.locks.StampedLock");

    private static final String HOOKS = "io/metastore/simulation/jvm/JdkHooks";

    private final String type;

    private JdkRewriter(String type, MethodVisitor next) {
        super(Opcodes.ASM9, next);
        this.type = type;
    }

    static byte[] rewrite(byte[] bytes) {
        var reader = new ClassReader(bytes);
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access,
                            String name,
                            String descriptor,
                            String signature,
                            String[] thrown) {
                        return new JdkRewriter(
                                reader.getClassName(),
                                super.visitMethod(access, name, descriptor, signature, thrown));
                    }
                },
                0);
        return writer.toByteArray();
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        if (opcode == Opcodes.GETSTATIC && (name.equals("SALT32L") || name.equals("REVERSE"))) {
            super.visitInsn(descriptor.equals("J") ? Opcodes.LCONST_0 : Opcodes.ICONST_0);
        } else {
            super.visitFieldInsn(opcode, owner, name, descriptor);
        }
    }

    @Override
    public void visitMethodInsn(
            int opcode, String owner, String name, String descriptor, boolean ofInterface) {
        if (name.equals("parkVirtualThread")) {
            if (descriptor.equals("()V")) {
                super.visitInsn(Opcodes.LCONST_0);
            }
            hook("parking", "(J)V");
            super.visitMethodInsn(opcode, owner, name, "()V", ofInterface);
            hook("resumed", "()V");
        } else if (name.equals("nanoTime")
                || (name.equals("onSpinWait") && type.endsWith("$DualNode"))) {
            hook(name, descriptor);
        } else {
            super.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
        }
    }

    private void hook(String name, String descriptor) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, name, descriptor, false);
    }
}
