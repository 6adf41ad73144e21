package io.metastore.simulation.jvm;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A workaround of docs/developing/upstream.md that can be taken out, to see that the simulation
 * then fails. In its class, the calls of one method then return true or 1.
 */
public enum Workaround {
    VOTE_CHECKSUM("storage/Vote", "checksum"),
    POSITION_CHECKSUM("storage/SnapshotFiles", "equals"),
    NO_READS_AFTER_RESET("ReadingNode", "hasCommittedInItsTerm"),
    NO_READS_WHILE_SHRINKING("ReadingNode", "mayConfirmReads"),
    TEXT_OF_REFUSAL("Proposal", "equals"),

    /** This one is a setting. */
    READ_MODE_INDEX("", "");

    private static @Nullable Workaround out;

    private final String type;
    private final String call;

    Workaround(String type, String call) {
        this.type = "io/metastore/raft/jraft/" + type;
        this.call = call;
    }

    /** The one that this JVM runs without; null if it has all. */
    public static @Nullable Workaround out() {
        return out;
    }

    static void takeOut(@Nullable String name) {
        out = name == null || name.isEmpty() ? null : valueOf(name);
    }

    static void rewrite(ClassNode loaded) {
        if (out == null || !out.type.equals(loaded.name)) {
            return;
        }
        for (MethodNode method : loaded.methods) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (instruction instanceof MethodInsnNode found && found.name.equals(out.call)) {
                    method.instructions.insert(found, new InsnNode(Opcodes.ICONST_1));
                    method.instructions.insert(found, new InsnNode(Opcodes.POP));
                }
            }
        }
    }
}
