package io.metastore.simulation.careless;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.admin.HistoryInfo;
import io.metastore.api.admin.HistoryInfo.Cause;
import io.metastore.api.admin.HistoryRequest;
import io.metastore.api.admin.HistoryResponse;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.node.Tenant;
import io.metastore.watch.WatchPermission;
import io.metastore.watch.WatchSink;
import io.metastore.watch.WatchStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A client that caches the keys of each tenant, and resumes its watch at whichever member serves.
 * After a restore, a forced start or a promotion, it must get all changes or be told to start over.
 * Only disks that were put back, or an earlier or empty cluster, may restart it.
 */
final class LastingWatcher {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final Set<Cause> RECOVERIES =
            Set.of(Cause.RESTORED, Cause.FORCED, Cause.PROMOTED);
    private static final long ANSWER_MILLIS = 500;

    private record Cache(Set<KeyValue> keys, long revision) {}

    private final Site site;
    private final Map<String, Cache> caches = new HashMap<>();
    private final Set<Long> lineages = new HashSet<>();

    /** The history that the caches follow; 0 if nobody can know it any more. */
    private long history;

    LastingWatcher(Site site) {
        this.site = site;
    }

    void diskPutBack() {
        history = 0;
    }

    void resumeAt(Machine member) {
        HistoryInfo now =
                member.ask(
                                (node, caller) ->
                                        node.tenant()
                                                .lineages()
                                                .describe(
                                                        HistoryRequest.getDefaultInstance(),
                                                        caller))
                        .map(HistoryResponse::getHistory)
                        .orElse(HistoryInfo.getDefaultInstance());
        if (now.getId() == 0 || !member.serves()) {
            return;
        }
        boolean recovered = lineages.add(now.getId()) && RECOVERIES.contains(now.getCause());
        if (!recovered && now.getId() != history) {
            caches.clear();
        }
        history = now.getId();
        List<Tenant> tenants = List.copyOf(member.node().tenants().all());
        caches.keySet().retainAll(tenants.stream().map(Tenant::name).toList());
        tenants.forEach(tenant -> resume(member, tenant, recovered ? now.getCause() : null));
    }

    private void resume(Machine member, Tenant tenant, Cause recovery) {
        var all = RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build();
        Optional<RangeResponse> read = member.ask((node, caller) -> tenant.kv().range(all, caller));
        Cache before = caches.remove(tenant.name());
        if (read.isEmpty()) {
            return;
        }
        var stored =
                new Cache(
                        Set.copyOf(read.get().getKvsList()), read.get().getHeader().getRevision());
        caches.put(tenant.name(), stored);
        if (before == null || before.equals(stored)) {
            return;
        }
        var stream = new Stream(before);
        stream.watch(member, tenant, stored);
        if (stream.startsOver && recovery != null) {
            site.scheduler().count("watchers started over: " + recovery);
        } else if (!stream.startsOver && member.serves()) {
            assertThat(stream.keys)
                    .as("what a watcher of %s has from revision %d on", member, before.revision())
                    .isEqualTo(stored.keys());
        }
    }

    /** Keys are only added, so each event adds one. */
    private final class Stream implements WatchSink {
        private final long from;
        private final Set<KeyValue> keys;
        private boolean startsOver;

        Stream(Cache before) {
            from = before.revision() + 1;
            keys = new HashSet<>(before.keys());
        }

        void watch(Machine member, Tenant tenant, Cache stored) {
            var request = WatchCreateRequest.newBuilder().setKey(ALL).setRangeEnd(ALL);
            List<WatchStream> opened = new ArrayList<>();
            var unused =
                    member.ask(
                            (node, caller) -> {
                                WatchStream stream = tenant.watches().open(this, caller.executor());
                                stream.create(
                                        request.setStartRevision(from).build(),
                                        WatchPermission.EVERYTHING);
                                return CompletableFuture.completedStage(opened.add(stream));
                            });
            site.await(
                    ANSWER_MILLIS,
                    () ->
                            startsOver
                                    || (stored.revision() - from < stored.keys().size()
                                            && keys.equals(stored.keys())));
            unused =
                    member.ask(
                            (node, caller) -> {
                                opened.forEach(WatchStream::close);
                                return CompletableFuture.completedStage(true);
                            });
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void send(WatchResponse response) {
            startsOver |= response.getCompactRevision() > 0;
            response.getEventsList().forEach(event -> keys.add(event.getKv()));
        }

        @Override
        public void fail(EtcdError error) {
            // The member stops.
            startsOver = true;
        }
    }
}
