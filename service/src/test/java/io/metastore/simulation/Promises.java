package io.metastore.simulation;

import com.google.protobuf.ByteString;
import io.metastore.raft.GroupChange;
import io.metastore.simulation.process.Scheduler;
import io.metastore.simulation.raft.CommitOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Holds the real {@link io.metastore.raft.Consensus} of all members of a cluster to its contract. A
 * breach ends the simulation, whoever catches what on the thread that finds it.
 */
final class Promises {
    private final Scheduler scheduler;
    private final CommitOrder order;
    private final Map<Long, Long> leaders = new HashMap<>();
    private final Map<Long, Long> terms = new HashMap<>();
    private final Map<Long, Long> given = new HashMap<>();

    /** How much more often an entry was proposed than it was refused or committed. */
    private final Map<ByteString, Integer> undecided = new HashMap<>();

    private BiConsumer<Long, GroupChange> changes = (leader, change) -> {};

    Promises(Scheduler scheduler, CommitOrder order) {
        this.scheduler = scheduler;
        this.order = order;
    }

    /** The listener learns of each change of the group just before its leader begins it. */
    void onChange(BiConsumer<Long, GroupChange> listener) {
        changes = listener;
    }

    void changing(long leader, GroupChange change) {
        changes.accept(leader, change);
    }

    void proposed(ByteString entry) {
        undecided.merge(entry, 1, Integer::sum);
    }

    /** The entry was committed, or refused as certainly not appended. */
    void decided(ByteString entry) {
        require(
                undecided.merge(entry, -1, Integer::sum) >= 0,
                "an entry was refused and committed");
    }

    void applying(long member, long index, long term, byte[] entry) {
        given.put(member, index);
        if (index > order.index()) {
            decided(ByteString.copyFrom(entry));
        }
        try {
            order.applying(index, term, entry);
        } catch (AssertionError e) {
            scheduler.fail(e);
        }
    }

    /** The last entry that any member has applied. */
    long applied() {
        return order.index();
    }

    /** The last entry that a member has begun to apply. */
    long given(long member) {
        return given.getOrDefault(member, 0L);
    }

    void readPoint(long index, long appliedBefore) {
        require(
                index >= appliedBefore,
                "a read index of %d after %d was applied",
                index,
                appliedBefore);
    }

    void follows(long member, long leader, long term) {
        terms.merge(member, term, Math::max);
        if (leader != 0) {
            Long known = leaders.putIfAbsent(term, leader);
            require(known == null || known == leader, "term %d has two leaders", term);
            if (known == null) {
                scheduler.count("elections");
            }
        }
    }

    void starting(long member) {
        given.remove(member);
    }

    /** The highest term that the member has told of. */
    long term(long member) {
        return terms.getOrDefault(member, 0L);
    }

    /**
     * @param before the term of its earlier runs. This run may have gone past {@code term} already
     */
    void started(long member, long term, long before) {
        require(term >= before, "member %x is back in term %d after %d", member, term, before);
    }

    void count(String what) {
        scheduler.count(what);
    }

    private void require(boolean condition, String message, Object... arguments) {
        try {
            Acknowledged.require(condition, message, arguments);
        } catch (AssertionError e) {
            scheduler.fail(e);
        }
    }
}
