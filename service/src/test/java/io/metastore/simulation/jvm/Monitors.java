package io.metastore.simulation.jvm;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Replaces {@code synchronized} with locks, because a thread of the JVM would decide when a blocked
 * virtual thread goes on. The simulation's own checks run between the steps, and need no lock.
 */
public final class Monitors {
    /** Exists while a thread holds it or waits for it. */
    static final class Monitor {
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition notified = lock.newCondition();
        private int users;
    }

    private Monitors() {}

    @SuppressWarnings("LockNotBeforeTry") // the caller has the try
    public static void enter(Object object) {
        if (SimulatedThread.isCurrent()) {
            Monitor monitor =
                    Jvm.current().monitors.computeIfAbsent(object, first -> new Monitor());
            monitor.users++;
            monitor.lock.lock();
        }
    }

    public static void exit(Object object) {
        if (SimulatedThread.isCurrent()) {
            Monitor monitor = of(object);
            monitor.lock.unlock();
            if (--monitor.users == 0) {
                Jvm.current().monitors.remove(object);
            }
        }
    }

    private static Monitor of(Object object) {
        return Jvm.current().monitors.get(object);
    }

    @Replaces("java/lang/Object.wait")
    @SuppressWarnings("WaitNotInLoop") // the caller has the loop
    public static void await(Object object) throws InterruptedException {
        of(object).notified.await();
    }

    @Replaces("java/lang/Object.wait")
    @SuppressWarnings("WaitNotInLoop") // the caller has the loop
    public static void await(Object object, long millis, int nanos) throws InterruptedException {
        of(object).notified.awaitNanos(TimeUnit.MILLISECONDS.toNanos(millis) + nanos);
    }

    @Replaces("java/lang/Object.notifyAll")
    public static void signalAll(Object object) {
        of(object).notified.signalAll();
    }

    static void rewrite(ClassNode type, MethodNode method, boolean preempted) {
        InsnList code = method.instructions;
        if ((method.access & Opcodes.ACC_SYNCHRONIZED) != 0 && code.size() > 0) {
            makeBlock(type, method);
        }
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction.getOpcode() == Opcodes.MONITORENTER) {
                if (preempted) {
                    code.insertBefore(instruction, CallRewriter.thread("preempt"));
                }
                code.set(instruction, call("enter"));
            } else if (instruction.getOpcode() == Opcodes.MONITOREXIT) {
                code.set(instruction, call("exit"));
            }
        }
    }

    /** Turns a synchronized method into one with a synchronized block. */
    private static void makeBlock(ClassNode type, MethodNode method) {
        method.access &= ~Opcodes.ACC_SYNCHRONIZED;
        boolean isStatic = (method.access & Opcodes.ACC_STATIC) != 0;
        InsnList code = method.instructions;
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction.getOpcode() >= Opcodes.IRETURN
                    && instruction.getOpcode() <= Opcodes.RETURN) {
                code.insertBefore(instruction, onOwner(type, isStatic, Opcodes.MONITOREXIT));
            }
        }
        var begin = new LabelNode();
        var thrown = new LabelNode();
        code.insert(begin);
        code.insert(onOwner(type, isStatic, Opcodes.MONITORENTER));
        code.add(thrown);
        Object[] locals = isStatic ? new Object[0] : new Object[] {type.name};
        code.add(
                new FrameNode(
                        Opcodes.F_FULL,
                        locals.length,
                        locals,
                        1,
                        new Object[] {"java/lang/Throwable"}));
        code.add(onOwner(type, isStatic, Opcodes.MONITOREXIT));
        code.add(new InsnNode(Opcodes.ATHROW));
        method.tryCatchBlocks.add(new TryCatchBlockNode(begin, thrown, thrown, null));
    }

    private static InsnList onOwner(ClassNode type, boolean isStatic, int opcode) {
        var code = new InsnList();
        code.add(
                isStatic
                        ? new LdcInsnNode(Type.getObjectType(type.name))
                        : new VarInsnNode(Opcodes.ALOAD, 0));
        code.add(new InsnNode(opcode));
        return code;
    }

    private static MethodInsnNode call(String name) {
        return new MethodInsnNode(
                Opcodes.INVOKESTATIC,
                Type.getInternalName(Monitors.class),
                name,
                "(Ljava/lang/Object;)V");
    }
}
