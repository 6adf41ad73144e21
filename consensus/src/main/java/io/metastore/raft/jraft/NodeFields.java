package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.BallotBox;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotExecutorImpl;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

/**
 * The private fields of the library's node that the workarounds need. A version of the library that
 * lacks one fails when the first node is created. Values fit together only under the node's lock.
 */
final class NodeFields {
    private static final Field ELECTION_TIMER = field(NodeImpl.class, "electionTimer");
    private static final Field CONFIGURATION = field(NodeImpl.class, "conf");
    private static final Field LOG_MANAGER = field(NodeImpl.class, "logManager");
    private static final Field LEASE_START = field(NodeImpl.class, "lastLeaderTimestamp");
    private static final Field TERM = field(NodeImpl.class, "currTerm");
    private static final Field BALLOT_BOX = field(NodeImpl.class, "ballotBox");
    private static final Field SNAPSHOTS = field(NodeImpl.class, "snapshotExecutor");
    private static final Field CHANGE = field(NodeImpl.class, "confCtx");
    private static final Field CHANGE_STAGE = field(CHANGE.getType(), "stage");
    private static final Method LEADER_CHECK = method(NodeImpl.class, "handleElectionTimeout");
    private static final Method FORGET_ENTRIES =
            method(LogManagerImpl.class, "clearMemoryLogs", LogId.class);

    private final NodeImpl node;

    NodeFields(NodeImpl node) {
        this.node = node;
    }

    RepeatedTimer electionTimer() {
        return (RepeatedTimer) read(ELECTION_TIMER, node);
    }

    /** The last configuration in the log, committed or not. */
    ConfigurationEntry configuration() {
        return (ConfigurationEntry) read(CONFIGURATION, node);
    }

    /** Whether this leader has begun a change of the configuration, and not finished it. */
    boolean isChangingConfiguration() {
        return !read(CHANGE_STAGE, read(CHANGE, node)).toString().equals("STAGE_NONE");
    }

    LogManager log() {
        return (LogManager) read(LOG_MANAGER, node);
    }

    long term() {
        return (long) read(TERM, node);
    }

    /** The index that reads get. The node's own getter tells what its apply thread has heard. */
    long committedIndex() {
        return ballotBox().getLastCommittedIndex();
    }

    BallotBox ballotBox() {
        return (BallotBox) read(BALLOT_BOX, node);
    }

    /** Does what the election timer does: asks for pre-votes unless the leader's lease holds. */
    void checkLeader() {
        try {
            LEADER_CHECK.invoke(node);
        } catch (ReflectiveOperationException e) {
            // The library throws if it is closed meanwhile.
            if (node.getNodeState().isActive()) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Drops entries from memory, which must be on the disk. */
    void forgetEntriesUpTo(LogId last) {
        try {
            FORGET_ENTRIES.invoke(log(), last);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The last entry in the newest snapshot; 0 if there is none. */
    long snapshotIndex() {
        return ((SnapshotExecutorImpl) read(SNAPSHOTS, node)).getLastSnapshotIndex();
    }

    long leaseStartMillis() {
        return (long) read(LEASE_START, node);
    }

    void setLeaseStartMillis(long millis) {
        try {
            LEASE_START.setLong(node, millis);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Method method(Class<?> type, String name, Class<?>... parameters) {
        try {
            Method method = type.getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("the node of the Raft library has no " + name, e);
        }
    }

    private static Field field(Class<?> type, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("the node of the Raft library has no " + name, e);
        }
    }
}
