package io.metastore.simulation.jvm;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Leads all ways out of a class of the product or of a library into the simulation. */
final class CallRewriter {
    private static final String PACKAGE = "io/metastore/simulation/jvm/";

    /** In these, a thread may lose the processor before it takes a lock and after it frees one. */
    private static final List<String> PREEMPTED =
            List.of(
                    "com/alipay/",
                    "io/metastore/node/",
                    "io/metastore/peer/",
                    "io/metastore/raft/",
                    "io/metastore/watch/");

    private static final Set<String> LOCKING = Set.of("lock", "tryLock");

    /** A concurrent map holds a real monitor during these, so no other thread may run. */
    private static final Set<String> COMPUTING =
            Set.of("compute", "computeIfAbsent", "computeIfPresent", "merge");

    /** Busy loops call these. */
    private static final Set<String> SPINNING =
            Set.of(
                    "com/alipay/sofa/jraft/util/ThreadHelper.onSpinWait",
                    "com/lmax/disruptor/dsl/Disruptor.hasBacklog");

    private static final Map<String, String> NETWORK =
            Map.of(
                    "io/netty/channel/nio/NioEventLoopGroup",
                    "io/netty/channel/DefaultEventLoopGroup",
                    "io/netty/channel/socket/nio/NioSocketChannel",
                    PACKAGE + "SimulatedSocket",
                    "io/netty/channel/socket/nio/NioServerSocketChannel",
                    PACKAGE + "SimulatedServerSocket");

    /** By the class, the name and the parameters of what they replace. */
    private final Map<String, Handle> replacements = new HashMap<>();

    CallRewriter() {
        for (Class<?> calls : List.of(SystemCalls.class, FileCalls.class, Monitors.class)) {
            for (Method method : calls.getMethods()) {
                if (method.isAnnotationPresent(Replaces.class)) {
                    add(method.getAnnotation(Replaces.class).value(), method);
                }
            }
        }
    }

    private void add(String replaced, Method method) {
        Type[] parameters = Type.getArgumentTypes(method);
        if (parameters.length > 0 && replaced.startsWith(parameters[0].getInternalName() + ".")) {
            parameters = Arrays.copyOfRange(parameters, 1, parameters.length);
        }
        String owner = Type.getInternalName(method.getDeclaringClass());
        replacements.put(
                replaced + parameters(Type.getMethodDescriptor(Type.VOID_TYPE, parameters)),
                new Handle(
                        Opcodes.H_INVOKESTATIC,
                        owner,
                        method.getName(),
                        Type.getMethodDescriptor(method),
                        false));
    }

    private static String parameters(String descriptor) {
        return descriptor.substring(0, descriptor.indexOf(')'));
    }

    private @Nullable Handle replacement(String owner, String name, String descriptor) {
        return owner.startsWith("java/") || owner.endsWith("/HeapUse") || name.equals("<init>")
                ? replacements.get(owner + "." + name + parameters(descriptor))
                : null;
    }

    byte[] rewrite(byte[] bytes) {
        var reader = new ClassReader(bytes);
        var type = new ClassNode();
        reader.accept(type, 0);
        StaticFields.rewrite(type, reader);
        Workaround.rewrite(type);
        boolean preempted = PREEMPTED.stream().anyMatch(type.name::startsWith);
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                rewrite(method.instructions, instruction, preempted);
            }
            Monitors.rewrite(type, method, preempted);
            if (method.name.equals("<clinit>")) {
                markInitializer(method.instructions);
            }
        }
        var writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    /** Only the first life in a JVM initializes a class, and it must not differ from the others. */
    private static void markInitializer(InsnList code) {
        code.insert(thread("beginInitializer"));
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction.getOpcode() == Opcodes.RETURN) {
                code.insertBefore(instruction, thread("endInitializer"));
            }
        }
    }

    private void rewrite(InsnList code, AbstractInsnNode instruction, boolean preempted) {
        if (instruction instanceof MethodInsnNode call) {
            call.owner = NETWORK.getOrDefault(call.owner, call.owner);
            surround(code, call, preempted);
            replace(code, call);
        } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
            Arrays.setAll(lambda.bsmArgs, i -> constant(lambda.bsmArgs[i]));
        } else if (instruction instanceof LdcInsnNode load) {
            load.cst = constant(load.cst);
        } else if (instruction instanceof TypeInsnNode creation) {
            creation.desc = NETWORK.getOrDefault(creation.desc, creation.desc);
        }
    }

    private Object constant(Object value) {
        if (value instanceof Handle method) {
            Handle other = replacement(method.getOwner(), method.getName(), method.getDesc());
            return other == null ? value : other;
        }
        return value instanceof Type type && NETWORK.containsKey(type.getInternalName())
                ? Type.getObjectType(NETWORK.get(type.getInternalName()))
                : value;
    }

    private static void surround(InsnList code, MethodInsnNode call, boolean preempted) {
        if (SPINNING.contains(call.owner + "." + call.name)) {
            code.insertBefore(call, thread("spin"));
        } else if (call.owner.endsWith("Map") && COMPUTING.contains(call.name)) {
            code.insertBefore(call, thread("beginAtomic"));
            code.insert(call, thread("endAtomic"));
        } else if (preempted && call.owner.startsWith("java/util/concurrent/locks/")) {
            if (LOCKING.contains(call.name) || call.desc.equals("()J")) {
                code.insertBefore(call, thread("preempt"));
            } else if (call.name.startsWith("unlock")) {
                code.insert(call, thread("preempt"));
            }
        }
    }

    private void replace(InsnList code, MethodInsnNode call) {
        Handle other = replacement(call.owner, call.name, call.desc);
        if (other == null || (call.name.equals("<init>") && !removeNew(code, call))) {
            return;
        }
        code.set(
                call,
                new MethodInsnNode(
                        Opcodes.INVOKESTATIC, other.getOwner(), other.getName(), other.getDesc()));
    }

    /** False if there is none, because a subclass calls the constructor. */
    private static boolean removeNew(InsnList code, MethodInsnNode constructor) {
        for (AbstractInsnNode at = constructor; at != null; at = at.getPrevious()) {
            if (at.getOpcode() == Opcodes.NEW
                    && ((TypeInsnNode) at).desc.equals(constructor.owner)) {
                code.remove(at.getNext());
                code.remove(at);
                return true;
            }
        }
        return false;
    }

    /** Calls a static method of {@link SimulatedThread}. */
    static MethodInsnNode thread(String method) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, PACKAGE + "SimulatedThread", method, "()V");
    }
}
