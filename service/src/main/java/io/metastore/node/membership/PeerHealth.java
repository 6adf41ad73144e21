package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.peer.ProgressResponse;
import io.metastore.raft.Consensus;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Which of the other members respond, since when, and how much of the log they have applied. Each
 * is asked every {@link #TICK_MILLIS}. The timer asks, any thread reads.
 */
final class PeerHealth {
    /** How often a member is asked, unless it still owes the previous response. */
    static final long TICK_MILLIS = 500;

    /** How long a member must have responded without a gap to count as healthy. */
    static final long HEALTHY_MILLIS = 5000;

    private record Contact(long sinceNanos, long roundTripNanos, ProgressResponse progress) {
        long appliedIndex() {
            return progress.getAppliedIndex();
        }
    }

    private final ClusterView cluster;
    private final PeerRequestSender requests;
    private final Consensus consensus;
    private final LongSupplier nanoTime;

    /** The members that responded to the last request. */
    private final Map<Long, Contact> contacts = new ConcurrentHashMap<>();

    private final Map<Long, PeerStats> stats = new ConcurrentHashMap<>();
    private final Set<Long> asked = ConcurrentHashMap.newKeySet();

    PeerHealth(
            ClusterView cluster,
            PeerRequestSender requests,
            Consensus consensus,
            LongSupplier nanoTime) {
        this.cluster = cluster;
        this.requests = requests;
        this.consensus = consensus;
        this.nanoTime = nanoTime;
    }

    void tick() {
        List<Member> others = cluster.others();
        contacts.keySet().removeIf(id -> others.stream().noneMatch(other -> other.getID() == id));
        stats.keySet().removeIf(id -> others.stream().noneMatch(other -> other.getID() == id));
        others.stream().mapToLong(Member::getID).filter(asked::add).forEach(this::ask);
    }

    private void ask(long id) {
        long askedNanos = nanoTime.getAsLong();
        requests.progress(id)
                .whenComplete(
                        (progress, failure) -> {
                            long roundTripNanos = nanoTime.getAsLong() - askedNanos;
                            measure(id, failure == null, roundTripNanos);
                            update(id, failure == null ? progress : null, roundTripNanos);
                        });
    }

    private void measure(long id, boolean responded, long nanos) {
        PeerStats peer = stats.computeIfAbsent(id, PeerStats::new);
        if (responded) {
            peer.responded(nanos);
        } else {
            peer.failed();
        }
    }

    private void update(long id, @Nullable ProgressResponse progress, long roundTripNanos) {
        if (progress == null) {
            contacts.remove(id);
        } else {
            Contact before = contacts.get(id);
            long since = before == null ? nanoTime.getAsLong() : before.sinceNanos();
            contacts.put(id, new Contact(since, roundTripNanos, progress));
        }
        asked.remove(id);
    }

    /** How each of the other members has responded since this member started. */
    Collection<PeerStats> stats() {
        return stats.values();
    }

    /** Whether the member responded to the last request. */
    boolean isActive(long id) {
        return contacts.containsKey(id);
    }

    /** Whether the member has responded for {@link #HEALTHY_MILLIS}. */
    boolean isHealthy(long id) {
        Contact contact = contacts.get(id);
        return contact != null
                && nanoTime.getAsLong() - contact.sinceNanos() >= HEALTHY_MILLIS * 1_000_000;
    }

    /** The index that the member had applied when it responded last; -1 if it does not respond. */
    long appliedIndex(long id) {
        Contact contact = contacts.get(id);
        return contact == null ? -1 : contact.appliedIndex();
    }

    /** How many committed entries the member has yet to apply; empty if it does not respond. */
    OptionalLong entriesBehind(long id) {
        Contact contact = contacts.get(id);
        return contact == null
                ? OptionalLong.empty()
                : OptionalLong.of(consensus.status().committedIndex() - contact.appliedIndex());
    }

    /** What the member said about itself when it responded last; empty if it does not respond. */
    Optional<MemberReport> report(long id) {
        return Optional.ofNullable(contacts.get(id))
                .map(
                        contact ->
                                MemberReport.of(
                                        contact.progress(),
                                        consensus.status().committedIndex(),
                                        contact.roundTripNanos()));
    }

    /** The other voter that may lead, responds and has applied the most. */
    Optional<Member> mostAdvancedVoter() {
        return cluster.soundVoters().stream()
                .filter(voter -> voter.getID() != cluster.self() && isActive(voter.getID()))
                .max(Comparator.comparing(voter -> appliedIndex(voter.getID())));
    }
}
