package io.metastore.raft.jraft;

import io.metastore.Eventually;
import io.metastore.Ports;
import io.metastore.raft.NotLeaderException;
import io.metastore.raft.Peer;
import io.metastore.raft.ProposalLostException;
import io.metastore.raft.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Several members of one group in this process. */
public final class TestGroup implements AutoCloseable {
    private static final Duration ATTEMPT_MIN = Duration.ofMillis(250);

    private final List<TestMember> members;

    TestGroup(Path directory, int size) {
        this(directory, size, TestMember.ELECTION_MILLIS, TestMember.HEARTBEAT_MILLIS);
    }

    TestGroup(Path directory, int size, int electionTimeoutMillis, int heartbeatIntervalMillis) {
        List<Peer> peers = peers(size);
        this.members =
                peers.stream()
                        .map(
                                peer ->
                                        new TestMember(
                                                TestMember.withTimes(
                                                        TestMember.config(
                                                                peer,
                                                                peers,
                                                                directory.resolve("m" + peer.id())),
                                                        electionTimeoutMillis,
                                                        heartbeatIntervalMillis)))
                        .toList();
    }

    public static List<Peer> peers(int size) {
        return LongStream.rangeClosed(1, size)
                .mapToObj(id -> new Peer(id, "127.0.0.1", Ports.next(), false))
                .toList();
    }

    TestGroup start() {
        try {
            members.forEach(TestMember::start);
            return this;
        } catch (RuntimeException e) {
            // Members that went on running would stand in the way of the next test.
            close();
            throw e;
        }
    }

    List<TestMember> members() {
        return members;
    }

    TestMember leader() {
        return leaderOf(members);
    }

    /**
     * The present leader. If there is none after a moment, one member after the other tries to
     * become it.
     */
    static TestMember leaderOf(List<TestMember> members) {
        int attempt = 0;
        for (Duration patience = ATTEMPT_MIN;
                patience.compareTo(Eventually.DEADLINE) < 0;
                patience = patience.multipliedBy(2)) {
            List<TestMember> running =
                    members.stream().filter(member -> member.role() != Role.STOPPED).toList();
            if (isCampaignDue(running, attempt++)) {
                running.get(attempt % running.size()).campaign();
            }
            // It may lose its leadership at any time, so it is looked up only once.
            List<TestMember> leaders = new ArrayList<>();
            if (Eventually.within(
                    patience,
                    () -> {
                        settledLeader(running).ifPresent(leaders::add);
                        return !leaders.isEmpty();
                    })) {
                return leaders.get(0);
            }
        }
        throw new AssertionError("no leader in time");
    }

    /**
     * A new group elects its leader by itself, and a leader that stops asks another member to take
     * over. Another candidate at the same time would share the votes, and both would wait for the
     * long timeout. So at first, this only helps when nobody tries.
     */
    private static boolean isCampaignDue(List<TestMember> running, int attempt) {
        Set<Role> roles = running.stream().map(TestMember::role).collect(Collectors.toSet());
        boolean isNew =
                running.stream().allMatch(member -> member.consensus().status().term() == 0);
        return !roles.contains(Role.LEADER)
                && (attempt > 2 || (attempt > 0 && !isNew && !roles.contains(Role.CANDIDATE)));
    }

    /**
     * The leader, unless another member knows a newer term. That one has started an election, which
     * ends the leadership as soon as the leader hears of it.
     */
    private static Optional<TestMember> settledLeader(List<TestMember> running) {
        long newest =
                running.stream()
                        .mapToLong(member -> member.consensus().status().term())
                        .max()
                        .orElse(0);
        return running.stream()
                .filter(TestMember::leads)
                .filter(member -> member.consensus().status().term() >= newest)
                .findFirst();
    }

    /** Commits an entry, however often the leader changes. */
    void commit(String entry) {
        Eventually.until("an acknowledgement of " + entry, () -> isCommitted(entry));
    }

    private boolean isCommitted(String entry) {
        try {
            leader().commit(entry);
            return true;
        } catch (NotLeaderException | ProposalLostException e) {
            return false;
        }
    }

    List<TestMember> others(TestMember member) {
        return members.stream().filter(other -> other != member).toList();
    }

    @Override
    public void close() {
        members.forEach(TestMember::close);
    }
}
