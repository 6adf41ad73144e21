package io.metastore.grpc;

import static io.metastore.metrics.Scrape.metric;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.metastore.Eventually;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.v3electionpb.LeaderRequest;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.node.Node;
import io.metastore.node.SoloMember;
import io.metastore.node.access.Caller;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nothing that a member does for a client survives the client's connection. */
final class LeftBehindTest {
    private static final Caller STAYING = Caller.ofMember(Runnable::run);
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    /** An observer stops watching while the backups leave no room to report a leader. */
    private static final ByteString VACANT = ByteString.copyFromUtf8("vacant");

    /** More than the client takes at once and the member prepares. */
    private static final int STATE_BYTES = 1_500_000;

    private SoloMember member;
    private Node node;
    private GrpcFixture server;

    @BeforeEach
    void start() throws Exception {
        member = new SoloMember();
        node = member.node();
        server = new GrpcFixture(SoloServer.services(node), SoloServer.credentials(node));
        ByteString large = ByteString.copyFrom(new byte[STATE_BYTES]);
        PutRequest put = PutRequest.newBuilder().setKey(KEY).setValue(large).build();
        Eventually.get(node.tenant().kv().put(put, STAYING));
        Eventually.get(node.tenant().locks().lock(lock(), STAYING));
    }

    @AfterEach
    void stop() {
        server.close();
        member.close();
    }

    private long lockWaiters() {
        return metric(node.tenant().lockWaiters()::measure, "metastore_lock_waiters");
    }

    private static LockRequest lock() {
        return LockRequest.newBuilder().setName(KEY).build();
    }

    private static WatchRequest watch() {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                .build();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void a_client_that_left_has_no_watcher_no_place_in_a_queue_and_no_backup(Departure way) {
        HttpClient client = server.client(way == Departure.RESETS_CONNECTION);
        List<HttpClientRequest> calls = new ArrayList<>();
        // Sent first, so the backups have begun when the later calls have. To try another one
        // before that would take the place of one of them.
        for (int i = 0; i < SoloMember.BACKUPS_MAX; i++) {
            calls.add(
                    call(
                            client,
                            "etcdserverpb.Maintenance/Snapshot",
                            SnapshotRequest.getDefaultInstance()));
        }
        calls.add(call(client, "etcdserverpb.Watch/Watch", watch()));
        calls.add(
                call(
                        client,
                        "v3electionpb.Election/Observe",
                        LeaderRequest.newBuilder().setName(VACANT).build()));
        calls.add(call(client, "v3lockpb.Lock/Lock", lock()));
        // Those who wait for a lock or a leader have watchers, too.
        Eventually.until("three watch", () -> node.tenant().watches().stats().streams() == 3);
        Eventually.until("two wait", () -> lockWaiters() == 2);
        var further =
                node.tenant()
                        .maintenance()
                        .backups()
                        .open(SnapshotRequest.getDefaultInstance(), STAYING, () -> {});
        assertThat(further).as("a further backup").isNotDone();

        way.leave(client, calls);

        Eventually.until("no watcher", () -> node.tenant().watches().stats().watchers() == 0);
        Eventually.until("nobody waits", () -> lockWaiters() == 0);
        Eventually.get(further).close();
        assertThat(node.tenant().watches().stats().streams()).isZero();
        GrpcFixture.await(client.close());
    }

    private static HttpClientRequest call(HttpClient client, String method, MessageLite request) {
        HttpClientRequest call = GrpcFixture.call(client, method);
        call.response().onSuccess(HttpClientResponse::pause);
        call.write(GrpcFixture.message(0, request.toByteArray()));
        return call;
    }
}
