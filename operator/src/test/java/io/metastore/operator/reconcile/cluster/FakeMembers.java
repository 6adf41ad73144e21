package io.metastore.operator.reconcile.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.MemberTrouble;
import io.metastore.operator.api.AuthSpec;
import io.metastore.operator.api.ManagedAccess;
import io.metastore.operator.api.Mode;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.member.Lineage;
import io.metastore.operator.member.MemberAddress;
import io.metastore.operator.member.MemberCalls;
import io.metastore.operator.member.MemberDuties;
import io.metastore.operator.member.MemberEntry;
import io.metastore.operator.member.MemberLevels;
import io.metastore.operator.member.MemberReport;
import io.metastore.operator.member.MemberResponse;
import io.metastore.operator.member.ModeReport;
import io.metastore.operator.plan.Refusal;
import io.metastore.operator.plan.Usage;
import io.metastore.operator.reconcile.TooOld;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The members of one cluster. All of them are healthy and know everything at once. */
final class FakeMembers implements MemberCalls {
    /** Changes with the specification of the cluster. */
    Names names;

    /** Entries of the member list by the ordinal of their pod. */
    private final Map<Integer, MemberEntry> entries = new ConcurrentSkipListMap<>();

    /** Ordinals of running members by the address of their pod. */
    private final Map<String, Integer> running = new ConcurrentSkipListMap<>();

    @Nullable AuthSpec secured;
    ManagedAccess deletable = ManagedAccess.NONE;
    int level = TooOld.LEVEL;
    long dataBytes = 1;
    long revision = 1;
    long lineage = 1;
    Usage usage = Usage.UNKNOWN;
    boolean majority = true;

    /** Whether the handshake of a request for the status succeeds. */
    Predicate<MemberAddress> connects = address -> true;

    /** The settings that the members can change. */
    Set<String> reloadable = Set.of();

    MemberDuties duties = MemberDuties.NONE;
    Refusal refusal = Refusal.None;

    /** What members say about themselves, by the address of their pod. */
    final Map<String, List<MemberTrouble>> troubles = new ConcurrentSkipListMap<>();

    ModeReport mode = new ModeReport(Mode.Primary, "", 0, 0, ModeReport.Stage.Idle, "");

    /** The versions of programs that are not this one, by the address of their pod. */
    final Map<String, String> versions = new ConcurrentSkipListMap<>();

    /** The highest level of the program by the address of its pod. */
    private final Map<String, Integer> programs = new ConcurrentSkipListMap<>();

    private long leader;
    private long lastId;

    FakeMembers(Names names) {
        this.names = names;
    }

    /** A pod starts. The first one bootstraps the cluster; later ones must have been added. */
    synchronized void start(int ordinal, String address, int highestLevel) {
        assertThat(highestLevel).as("level of a program that starts").isGreaterThanOrEqualTo(level);
        programs.put(address, highestLevel);
        if (entries.isEmpty()) {
            var own = new MemberAddress(address, null);
            addLearner(own, names.peerUrl(ordinal));
            promote(own, lastId);
            leader = lastId;
        }
        MemberEntry entry = entries.get(ordinal);
        if (entry != null) {
            running.put(address, ordinal);
            replace(entry, names.pod(ordinal), entry.learner());
        }
    }

    synchronized void stop(String address) {
        running.remove(address);
    }

    synchronized List<MemberEntry> list() {
        return List.copyOf(entries.values());
    }

    private void replace(MemberEntry entry, String name, boolean learner) {
        entries.replaceAll(
                (ordinal, present) ->
                        present.id() == entry.id()
                                ? new MemberEntry(entry.id(), name, entry.peerUrls(), learner)
                                : present);
    }

    @Override
    public synchronized MemberResponse report(MemberAddress address) {
        var levels =
                Optional.ofNullable(programs.get(address.target()))
                        .map(highest -> new MemberLevels(level, highest));
        Optional<MemberReport> report =
                Optional.ofNullable(running.get(address.target()))
                        .filter(ordinal -> connects.test(address))
                        .map(entries::get)
                        .map(
                                entry ->
                                        new MemberReport(
                                                1,
                                                entry.id(),
                                                leader,
                                                entry.learner(),
                                                1,
                                                revision,
                                                dataBytes,
                                                usage,
                                                "3.7.3",
                                                versions.getOrDefault(
                                                        address.target(),
                                                        "0.%d.0".formatted(8 + entry.id())),
                                                levels,
                                                duties,
                                                refusal,
                                                troubles.getOrDefault(
                                                        address.target(), List.of())));
        return new MemberResponse(report, false);
    }

    @Override
    public synchronized Optional<ModeReport> mode(MemberAddress address) {
        return Optional.of(mode);
    }

    @Override
    public synchronized Lineage lineage(MemberAddress address) {
        return new Lineage(lineage, Instant.EPOCH);
    }

    @Override
    public boolean acceptsOverrides(MemberAddress address, Map<String, String> values) {
        return !reloadable.isEmpty() && reloadable.containsAll(values.keySet());
    }

    @Override
    public synchronized void finishUpgrade(MemberAddress address) {
        level = Collections.max(programs.values());
        assertThat(programs.values()).containsOnly(level);
    }

    @Override
    public synchronized Optional<List<MemberEntry>> members(MemberAddress address) {
        return majority && running.containsKey(address.target())
                ? Optional.of(list())
                : Optional.empty();
    }

    @Override
    public synchronized void addLearner(MemberAddress address, String peerUrl) {
        int ordinal = 0;
        while (!names.peerUrl(ordinal).equals(peerUrl)) {
            ordinal++;
        }
        lastId++;
        entries.put(ordinal, new MemberEntry(lastId, "", List.of(peerUrl), true));
    }

    @Override
    public synchronized void promote(MemberAddress address, long memberId) {
        MemberEntry entry = entry(memberId);
        replace(entry, entry.name(), false);
    }

    @Override
    public synchronized void remove(MemberAddress address, long memberId) {
        if (memberId == leader) {
            throw new IllegalStateException("the leader must hand over before it is removed");
        }
        entries.values().remove(entry(memberId));
    }

    @Override
    public synchronized void moveLeader(MemberAddress address, long targetId) {
        leader = entry(targetId).id();
    }

    @Override
    public synchronized void secure(MemberAddress address, AuthSpec auth, ManagedAccess managed) {
        assertThat(address.tls()).as("users need certificates").isNotNull();
        secured = auth;
        deletable = managed;
    }

    private MemberEntry entry(long id) {
        return entries.values().stream().filter(e -> e.id() == id).findFirst().orElseThrow();
    }
}
