package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import java.lang.reflect.Field;

/**
 * Lets a learner notice that it has lost its leader. Only the election timer does that, and the
 * library does not start it in a member that opens its log as a learner. Clients that require a
 * leader would then keep their watches at a learner that is cut off. The timer of a learner starts
 * no election, because the library checks for each one that the member is a voter.
 */
final class LearnerTimer {
    private LearnerTimer() {}

    /** Call it after the node has opened its log. */
    static void start(NodeImpl node) {
        Configuration group = node.getCurrentConf();
        if (group == null || !group.getLearners().contains(node.getNodeId().getPeerId())) {
            return;
        }
        try {
            Field timer = NodeImpl.class.getDeclaredField("electionTimer");
            timer.setAccessible(true);
            ((RepeatedTimer) timer.get(node)).start();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the Raft library has no election timer", e);
        }
    }
}
