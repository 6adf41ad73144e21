package io.metastore.node.repair;

import io.metastore.jdk.Background;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.replication.Leadership;
import io.metastore.peer.RepairRequest;
import io.metastore.peer.RepairResponse.Verdict;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Asks the leader to replace this member while the alarm CORRUPT names it. Its log is intact, so it
 * keeps voting until {@code RemovalDetector} stops it. Runs in the background.
 */
final class RepairRequester {
    private final ClusterView cluster;
    private final Leadership leadership;
    private final PeerRequestSender requests;
    private final Supplier<RepairRequest> request;
    private final RepairRefusals refusals;
    private final AtomicBoolean busy = new AtomicBoolean();

    RepairRequester(
            ClusterView cluster,
            Leadership leadership,
            PeerRequestSender requests,
            Supplier<RepairRequest> request,
            RepairRefusals refusals) {
        this.cluster = cluster;
        this.leadership = leadership;
        this.requests = requests;
        this.request = request;
        this.refusals = refusals;
    }

    void tick() {
        // While the log is applied again after a start, an alarm may be one that was cleared later.
        boolean named = cluster.isCurrent() && cluster.isCorrupt() && !cluster.isRemoved();
        if (!named || !leadership.isKnown() || leadership.isSelf() || busy.get()) {
            return;
        }
        busy.set(true);
        requests.repair(leadership.leader().memberId(), request.get())
                .whenComplete(
                        (response, failure) -> {
                            busy.set(false);
                            if (failure == null && response.getVerdict() == Verdict.REFUSED) {
                                refusals.refused(cluster.self(), response.getObstacle());
                            }
                        })
                .whenComplete(Background::reportError);
    }
}
