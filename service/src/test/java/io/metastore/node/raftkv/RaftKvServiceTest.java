package io.metastore.node.raftkv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.api.raftkv.DeleteRequest;
import io.metastore.api.raftkv.DeleteResponse;
import io.metastore.api.raftkv.GetClusterStatusRequest;
import io.metastore.api.raftkv.GetClusterStatusResponse;
import io.metastore.api.raftkv.GetNodeInfoRequest;
import io.metastore.api.raftkv.GetNodeInfoResponse;
import io.metastore.api.raftkv.GetNodeInfoResponse.Role;
import io.metastore.api.raftkv.GetRequest;
import io.metastore.api.raftkv.GetResponse;
import io.metastore.api.raftkv.KeyValue;
import io.metastore.api.raftkv.Node;
import io.metastore.api.raftkv.PutRequest;
import io.metastore.api.raftkv.PutResponse;
import io.metastore.api.raftkv.RequestId;
import io.metastore.api.raftkv.ScanRequest;
import io.metastore.api.raftkv.ScanResponse;
import io.metastore.node.SoloMember;
import io.metastore.node.access.Caller;
import io.metastore.node.kv.RequestIdInUseException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class RaftKvServiceTest {
    private static final Caller CLIENT = Caller.ofMember(Runnable::run);

    private static SoloMember member;
    private static RaftKvService service;

    @BeforeAll
    static void start() throws Exception {
        member = new SoloMember();
        service =
                new RaftKvService(
                        member.node().tenant().kv(),
                        member.node().tenant().repeatableWrites(),
                        member.node().tenant().browsing(),
                        new NodeFacts(
                                member.node().services().cluster(),
                                member.node().services().maintenance()));
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(120, TimeUnit.SECONDS);
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static PutRequest put(String key, String value, String requestId) {
        return PutRequest.newBuilder()
                .setKey(bytes(key))
                .setValue(bytes(value))
                .setId(RequestId.newBuilder().setClientId("client").setRequestId(requestId))
                .build();
    }

    private static GetResponse get(String key) throws Exception {
        return await(service.get(GetRequest.newBuilder().setKey(bytes(key)).build(), CLIENT));
    }

    @Test
    void a_repeated_put_is_carried_out_once() throws Exception {
        PutResponse first = await(service.put(put("once", "1", "a"), CLIENT));
        await(service.put(put("once", "2", "b"), CLIENT));

        PutResponse again = await(service.put(put("once", "1", "a"), CLIENT));

        assertThat(first.getRepeated()).isFalse();
        assertThat(again).isEqualTo(first.toBuilder().setRepeated(true).build());
        assertThat(get("once").getKv().getValue()).isEqualTo(bytes("2"));
        assertThatThrownBy(() -> await(service.put(put("once", "3", "a"), CLIENT)))
                .hasCauseInstanceOf(RequestIdInUseException.class);
    }

    @Test
    void a_key_is_there_until_it_is_deleted() throws Exception {
        PutResponse put = await(service.put(put("key", "value", ""), CLIENT));
        KeyValue kv = get("key").getKv();
        assertThat(kv.getValue()).isEqualTo(bytes("value"));
        assertThat(kv.getModRevision()).isEqualTo(put.getRevision());
        assertThat(kv.getTimestamp())
                .isBetween(
                        Instant.now().getEpochSecond() - 600, Instant.now().getEpochSecond() + 1);
        assertThat(
                        await(
                                        service.scan(
                                                ScanRequest.newBuilder()
                                                        .setPrefix(bytes("key"))
                                                        .build(),
                                                CLIENT))
                                .getKvs(0))
                .isEqualTo(kv);
        DeleteRequest.Builder delete = DeleteRequest.newBuilder().setKey(bytes("key"));
        delete.getIdBuilder().setRequestId("delete");

        DeleteResponse first = await(service.delete(delete.build(), CLIENT));
        DeleteResponse again = await(service.delete(delete.build(), CLIENT));

        assertThat(first.getDeleted()).isTrue();
        assertThat(again).isEqualTo(first.toBuilder().setRepeated(true).build());
        assertThat(get("key").hasKv()).isFalse();
    }

    @Test
    void a_scan_shows_one_revision_page_by_page() throws Exception {
        for (int i = 0; i < 5; i++) {
            await(service.put(put("scan/" + i, "v" + i, ""), CLIENT));
        }
        List<String> found = new ArrayList<>();
        ScanRequest.Builder request =
                ScanRequest.newBuilder().setPrefix(bytes("scan/")).setLimit(2);
        ScanResponse page;
        do {
            page = await(service.scan(request.build(), CLIENT));
            page.getKvsList().forEach(kv -> found.add(kv.getValue().toStringUtf8()));
            request.setNext(page.getNext());
            await(service.put(put("scan/4", "written meanwhile", ""), CLIENT));
        } while (page.hasNext());

        assertThat(found).containsExactly("v0", "v1", "v2", "v3", "v4");
    }

    @Test
    void the_cluster_and_the_member_describe_themselves() throws Exception {
        GetClusterStatusResponse cluster =
                await(service.clusterStatus(GetClusterStatusRequest.getDefaultInstance(), CLIENT));
        GetNodeInfoResponse info =
                await(service.nodeInfo(GetNodeInfoRequest.getDefaultInstance(), CLIENT));

        assertThat(cluster.getNodesList())
                .extracting(Node::getName)
                .containsExactly(member.node().identity().name());
        assertThat(cluster.getLeaderId()).isEqualTo(info.getId()).isEqualTo(1);
        assertThat(info.getRole()).isEqualTo(Role.LEADER);
        assertThat(info.getName()).isEqualTo(member.node().identity().name());
        assertThat(info.getVersion()).isNotEmpty();
    }
}
