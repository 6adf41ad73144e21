package io.metastore.copy.feed;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.LeaseLeasesRequest;
import io.metastore.api.etcdserverpb.LeaseStatus;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.metastore.copy.ClusterClient;
import io.metastore.feed.Changes;
import io.metastore.feed.GrantedLease;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds new and ended leases, which have no revisions and no events. Used by one thread. */
final class LeaseFeed {
    /** Up to this many leases are listed for every mark, and more at a longer interval. */
    private static final int FEW = 1000;

    private static final long LIST_MILLIS = 10_000;
    private static final int ASKED_AT_ONCE = 100;

    private final ClusterClient site;

    /** The TTLs of the leases that the feed has named, or is about to. */
    private final Map<Long, Long> ttls = new HashMap<>();

    private final Set<Long> unnamed = new HashSet<>();
    private boolean allWanted = true;
    private boolean listWanted;
    private long listedMillis;

    LeaseFeed(ClusterClient site) {
        this.site = site;
    }

    /** Lets the next mark name all leases. */
    void repeatAll() {
        allWanted = true;
    }

    /** Lets the next mark list the leases, however many there are. */
    void listNext() {
        listWanted = true;
    }

    boolean knows(long id) {
        return id == 0 || ttls.containsKey(id);
    }

    /** Asks for the TTLs of those leases that are new. */
    void learn(Stream<Long> ids) {
        List<Long> fresh = ids.filter(id -> !knows(id)).distinct().toList();
        for (int from = 0; from < fresh.size(); from += ASKED_AT_ONCE) {
            Map<Long, CompletableFuture<LeaseTimeToLiveResponse>> asked = new HashMap<>();
            for (long id : fresh.subList(from, Math.min(fresh.size(), from + ASKED_AT_ONCE))) {
                var request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
                asked.put(id, site.send(LeaseGrpc.getLeaseTimeToLiveMethod(), request));
            }
            asked.forEach((id, response) -> ttls.put(id, ttl(response)));
            unnamed.addAll(asked.keySet());
        }
    }

    private long ttl(CompletableFuture<LeaseTimeToLiveResponse> response) {
        try {
            return site.await(response, site.timeoutMillis()).getGrantedTTL();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return 0;
            }
            throw e;
        }
    }

    /** Adds a lease that has been learnt to a step, unless an earlier step has it. */
    void name(long id, Changes.Builder step) {
        if (unnamed.remove(id)) {
            step.addLeases(
                    GrantedLease.newBuilder().setId(id).setTtlSeconds(ttls.getOrDefault(id, 0L)));
        }
    }

    /**
     * Adds what has changed to a mark. Its revision must be read afterwards, so that it includes
     * the deletions of the leases that have ended.
     */
    void list(Changes.Builder mark) {
        if (!allWanted
                && !listWanted
                && ttls.size() > FEW
                && site.platform().steadyMillis() - listedMillis < LIST_MILLIS) {
            return;
        }
        List<LeaseStatus> leases =
                site.ask(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance())
                        .getLeasesList();
        Set<Long> listed = leases.stream().map(LeaseStatus::getID).collect(Collectors.toSet());
        listedMillis = site.platform().steadyMillis();
        listWanted = false;
        ttls.keySet().stream().filter(id -> !listed.contains(id)).forEach(mark::addEndedLeases);
        // One that was gone, and is listed, has been granted again.
        ttls.entrySet()
                .removeIf(lease -> !listed.contains(lease.getKey()) || lease.getValue() == 0);
        unnamed.retainAll(listed);
        learn(listed.stream());
        // Events before the mark may need a new lease, too, so it stays among the unnamed.
        for (long id : allWanted ? listed : Set.copyOf(unnamed)) {
            mark.addLeases(
                    GrantedLease.newBuilder().setId(id).setTtlSeconds(ttls.getOrDefault(id, 0L)));
        }
        mark.setAllLeases(allWanted);
        allWanted = false;
    }

    /** The feed has passed on a mark. */
    void named(Changes mark) {
        mark.getLeasesList().forEach(lease -> unnamed.remove(lease.getId()));
    }
}
