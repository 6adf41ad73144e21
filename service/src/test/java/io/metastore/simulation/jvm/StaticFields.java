package io.metastore.simulation.jvm;

import java.lang.reflect.Method;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Gives each {@link Jvm} the pools, timers and registers that libraries keep in static fields. A
 * copy of the class's initializer creates them at their first use.
 */
public final class StaticFields {
    private static final String INITIALIZER = "initializeForSimulatedJvm";
    private static final String RAFT = "com/alipay/sofa/jraft/";
    private static final String TIMERS = RAFT + "util/timer/DefaultRaftTimerFactory.";
    private static final Set<String> OWN =
            Set.of(
                    RAFT + "NodeManager.INSTANCE",
                    RAFT + "rpc/RpcUtils.RPC_CLOSURE_EXECUTOR",
                    RAFT + "util/ThreadPoolsFactory$GlobalThreadPoolHolder.INSTANCE",
                    RAFT + "util/ThreadPoolsFactory$InternalClosureExecutorHolder.INSTANCE",
                    RAFT + "util/Utils$AppendEntriesThreadPoolHolder.INSTANCE",
                    RAFT + "util/Utils.CLOSURE_EXECUTOR",
                    TIMERS + "ELECTION_TIMER_REF",
                    TIMERS + "SCHEDULER_REF",
                    TIMERS + "SNAPSHOT_TIMER_REF",
                    TIMERS + "STEP_DOWN_TIMER_REF",
                    TIMERS + "VOTE_TIMER_REF",
                    "io/netty/resolver/DefaultAddressResolverGroup.INSTANCE",
                    "io/netty/util/concurrent/GlobalEventExecutor.INSTANCE");

    private StaticFields() {}

    public static Object get(String field) throws ReflectiveOperationException {
        if (!Jvm.current().statics.containsKey(field)) {
            String owner = field.substring(0, field.indexOf('.')).replace('/', '.');
            SimulatedThread.beginAtomic();
            Method initializer = Class.forName(owner).getDeclaredMethod(INITIALIZER);
            initializer.setAccessible(true);
            initializer.invoke(null);
            SimulatedThread.endAtomic();
        }
        return Jvm.current().statics.get(field);
    }

    public static void put(Object value, String field) {
        Jvm.current().statics.put(field, value);
    }

    static void rewrite(ClassNode type, ClassReader original) {
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (instruction.getOpcode() == Opcodes.GETSTATIC
                        && instruction instanceof FieldInsnNode field
                        && OWN.contains(name(field))) {
                    method.instructions.insert(
                            field,
                            new TypeInsnNode(
                                    Opcodes.CHECKCAST, Type.getType(field.desc).getInternalName()));
                    call(
                            method.instructions,
                            field,
                            "get",
                            "(Ljava/lang/String;)Ljava/lang/Object;");
                }
            }
        }
        String prefix = type.name + ".";
        if (OWN.stream().anyMatch(field -> field.startsWith(prefix))) {
            type.methods.add(initializer(original));
        }
    }

    private static MethodNode initializer(ClassReader original) {
        var copy = new ClassNode();
        original.accept(copy, 0);
        MethodNode method =
                copy.methods.stream()
                        .filter(one -> one.name.equals("<clinit>"))
                        .findFirst()
                        .orElseThrow();
        method.name = INITIALIZER;
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction.getOpcode() == Opcodes.PUTSTATIC
                    && instruction instanceof FieldInsnNode field) {
                if (OWN.contains(name(field))) {
                    call(
                            method.instructions,
                            field,
                            "put",
                            "(Ljava/lang/Object;Ljava/lang/String;)V");
                } else {
                    boolean wide = Type.getType(field.desc).getSize() == 2;
                    method.instructions.set(field, new InsnNode(wide ? Opcodes.POP2 : Opcodes.POP));
                }
            }
        }
        return method;
    }

    private static void call(InsnList code, FieldInsnNode field, String method, String descriptor) {
        code.insertBefore(field, new LdcInsnNode(name(field)));
        code.set(
                field,
                new MethodInsnNode(
                        Opcodes.INVOKESTATIC,
                        Type.getInternalName(StaticFields.class),
                        method,
                        descriptor));
    }

    private static String name(FieldInsnNode field) {
        return field.owner + "." + field.name;
    }
}
