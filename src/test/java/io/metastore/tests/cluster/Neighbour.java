package io.metastore.tests.cluster;

import static io.metastore.tests.client.Requests.OPEN_END;
import static io.metastore.tests.client.Requests.compact;
import static io.metastore.tests.client.Requests.put;

import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.DeleteRangeResponse;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Tenants;
import java.time.Duration;

/**
 * Another tenant beside that of a scenario. On its own thread, it fills its quota, deletes all its
 * keys, compacts and clears its alarm, again and again.
 */
final class Neighbour implements AutoCloseable {
    private static final String NAME = "neighbour";
    private static final long QUOTA_BYTES = 256 << 10;
    private static final String VALUE = "n".repeat(16 << 10);
    private static final Duration PAUSE = Duration.ofMillis(40);
    private static final Duration ROUND_MAX = Duration.ofSeconds(15);

    private final Client client;
    private final Thread thread = new Thread(this::work, NAME);
    private long compacted;
    private volatile boolean closed;
    private volatile boolean hasRecovered;

    /** Adds the tenant, and returns when it has been full and has recovered once. */
    Neighbour(Member member) {
        new Tenants(member.administrator())
                .addOpen(NAME, TenantLimits.newBuilder().setQuotaBytes(QUOTA_BYTES));
        client = member.connect(NAME);
        thread.setDaemon(true);
        thread.start();
        Await.until(
                "the neighbour has filled its quota and compacted", ROUND_MAX, () -> hasRecovered);
    }

    private void work() {
        for (int number = 0; !closed; number++) {
            try {
                if (!isAccepted(put("fill/" + number, VALUE))) {
                    recover();
                }
            } catch (StatusRuntimeException e) {
                // Scenarios kill members and cut them off.
                client.reconnect();
            }
            Await.pause(PAUSE);
        }
    }

    private boolean isAccepted(PutRequest request) {
        try {
            client.kv().put(request);
            return true;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Code.RESOURCE_EXHAUSTED) {
                throw e;
            }
            return false;
        }
    }

    private void recover() {
        var all = DeleteRangeRequest.newBuilder().setKey(OPEN_END).setRangeEnd(OPEN_END).build();
        DeleteRangeResponse deleted = client.kv().deleteRange(all);
        long revision = deleted.getHeader().getRevision();
        if (revision > compacted) {
            compacted = revision;
            client.kv().compact(compact(revision));
        }
        for (AlarmMember alarm :
                client.maintenance().alarm(AlarmRequest.getDefaultInstance()).getAlarmsList()) {
            client.maintenance()
                    .alarm(
                            AlarmRequest.newBuilder()
                                    .setAction(AlarmAction.DEACTIVATE)
                                    .setMemberID(alarm.getMemberID())
                                    .setAlarm(alarm.getAlarm())
                                    .build());
        }
        hasRecovered = true;
    }

    @Override
    public void close() {
        closed = true;
        client.close();
    }
}
