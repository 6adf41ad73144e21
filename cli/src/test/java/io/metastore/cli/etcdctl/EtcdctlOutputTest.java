package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AuthRoleGetResponse;
import io.metastore.api.etcdserverpb.DeleteRangeResponse;
import io.metastore.api.etcdserverpb.HashKVResponse;
import io.metastore.api.etcdserverpb.LeaseGrantResponse;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberListResponse;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.ResponseOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.mvccpb.KeyValue;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The expected texts are what etcdctl 3.7.3 prints for the same responses. */
class EtcdctlOutputTest {
    private static final ResponseHeader HEADER =
            ResponseHeader.newBuilder()
                    .setClusterId(7509370169577019133L)
                    .setMemberId(4135787742020124461L)
                    .setRevision(3)
                    .setRaftTerm(2)
                    .build();
    private static final String HEADER_JSON =
            "{\"cluster_id\":7509370169577019133,\"member_id\":4135787742020124461,"
                    + "\"revision\":3,\"raft_term\":2}";
    private static final KeyValue FOO =
            KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8("foo"))
                    .setCreateRevision(2)
                    .setModRevision(3)
                    .setVersion(2)
                    .setValue(ByteString.copyFromUtf8("bar2"))
                    .build();

    private final CannedServer server = new CannedServer();
    private final EtcdctlRun etcdctl = new EtcdctlRun(server.endpoint());

    @AfterEach
    void stop() {
        server.close();
    }

    private void range(KeyValue... pairs) {
        server.reply(
                "KV/Range",
                RangeResponse.newBuilder()
                        .setHeader(HEADER)
                        .addAllKvs(List.of(pairs))
                        .setCount(pairs.length)
                        .build());
    }

    private String output(String... arguments) {
        assertThat(etcdctl.run(arguments)).as(etcdctl.err()).isZero();
        return etcdctl.out();
    }

    @Test
    void a_key_is_printed_in_every_format() {
        range(FOO);

        assertThat(output("get", "foo")).isEqualTo("foo\nbar2\n");
        assertThat(output("get", "foo", "--hex"))
                .isEqualTo("\\x66\\x6f\\x6f\n\\x62\\x61\\x72\\x32\n");
        assertThat(output("get", "foo", "--print-value-only")).isEqualTo("bar2\n");
        assertThat(output("-w", "json", "get", "foo"))
                .isEqualTo(
                        "{\"header\":"
                                + HEADER_JSON
                                + ",\"kvs\":[{\"key\":\"Zm9v\",\"create_revision\":2,"
                                + "\"mod_revision\":3,\"version\":2,\"value\":\"YmFyMg==\"}],"
                                + "\"count\":1}\n");
        assertThat(output("get", "foo", "--write-out=fields"))
                .isEqualTo(
                        """
                        "ClusterID" : 7509370169577019133
                        "MemberID" : 4135787742020124461
                        "Revision" : 3
                        "RaftTerm" : 2
                        "Key" : "foo"
                        "CreateRevision" : 2
                        "ModRevision" : 3
                        "Version" : 2
                        "Value" : "bar2"
                        "Lease" : 0
                        "More" : false
                        "Count" : 1
                        """);
        assertThat(etcdctl.run("get", "foo", "-w", "protobuf")).isZero();
        assertThat(etcdctl.bytes()).hasSize(47).startsWith(0x0a, 0x18, 0x08, 0xfd, 0xad);
        assertThat(etcdctl.run("get", "foo", "-w", "table")).isEqualTo(4);
        assertThat(etcdctl.err()).isEqualTo("Error: table not supported as output format\n");
    }

    @Test
    void bytes_that_are_no_text_survive() {
        ByteString bytes = ByteString.copyFrom(new byte[] {'a', -1, 'b', '\n'});
        range(FOO.toBuilder().setValue(bytes).build());

        output("get", "foo", "--print-value-only");
        assertThat(etcdctl.bytes()).containsExactly('a', -1, 'b', '\n', '\n');
        assertThat(output("get", "foo", "-w", "fields")).contains("\"Value\" : \"a\\xffb\\n\"\n");
    }

    @Test
    void flags_become_a_request() throws InvalidProtocolBufferException {
        range();

        output("get", "--prefix", "a", "--limit=5", "--rev", "7", "--order", "descend");
        assertThat(RangeRequest.parseFrom(server.lastRequest()))
                .isEqualTo(
                        RangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("a"))
                                .setRangeEnd(ByteString.copyFromUtf8("b"))
                                .setLimit(5)
                                .setRevision(7)
                                .setSortOrder(RangeRequest.SortOrder.DESCEND)
                                .build());

        output("--consistency", "s", "--endpoints", server.endpoint(), "get", "", "--prefix");
        assertThat(RangeRequest.parseFrom(server.lastRequest()))
                .isEqualTo(
                        RangeRequest.newBuilder()
                                .setKey(ByteString.copyFrom(new byte[1]))
                                .setRangeEnd(ByteString.copyFrom(new byte[1]))
                                .setSerializable(true)
                                .build());
    }

    @Test
    void changes_are_confirmed() {
        server.reply("KV/Put", PutResponse.newBuilder().setHeader(HEADER).setPrevKv(FOO).build());
        assertThat(output("put", "foo", "x", "--prev-kv")).isEqualTo("OK\nfoo\nbar2\n");

        server.reply(
                "KV/DeleteRange",
                DeleteRangeResponse.newBuilder()
                        .setHeader(HEADER)
                        .setDeleted(1)
                        .addPrevKvs(FOO)
                        .build());
        assertThat(output("del", "foo", "--prev-kv")).isEqualTo("1\nfoo\nbar2\n");
    }

    @Test
    void a_transaction_is_read_and_its_results_are_printed() throws Exception {
        ResponseHeader inner = ResponseHeader.newBuilder().setRevision(24).build();
        server.reply(
                "KV/Txn",
                TxnResponse.newBuilder()
                        .setHeader(HEADER)
                        .setSucceeded(true)
                        .addResponses(
                                ResponseOp.newBuilder()
                                        .setResponsePut(PutResponse.newBuilder().setHeader(inner)))
                        .addResponses(
                                ResponseOp.newBuilder()
                                        .setResponseRange(
                                                RangeResponse.newBuilder()
                                                        .setHeader(inner)
                                                        .addKvs(FOO)
                                                        .setCount(1)))
                        .build());
        String input = "ver(\"a\") > \"0\"\n\nput a \"x y\"\nget a\n\n\n";

        assertThat(etcdctl.run(input, List.of("txn"))).isZero();
        assertThat(etcdctl.out()).isEqualTo("SUCCESS\n\nOK\n\nfoo\nbar2\n");
        TxnRequest request = TxnRequest.parseFrom(server.lastRequest());
        assertThat(request.getCompare(0).getVersion()).isZero();
        assertThat(request.getSuccess(0).getRequestPut().getValue().toStringUtf8())
                .isEqualTo("x y");

        assertThat(etcdctl.run(input, List.of("txn", "-w", "json"))).isZero();
        assertThat(etcdctl.out())
                .startsWith(
                        "{\"header\":"
                                + HEADER_JSON
                                + ",\"succeeded\":true,\"responses\":[{\"Response\":"
                                + "{\"response_put\":{\"header\":{\"revision\":24}}}},");
    }

    @Test
    void leases_have_the_forms_of_gos_client() {
        server.reply(
                "Lease/LeaseGrant",
                LeaseGrantResponse.newBuilder()
                        .setHeader(HEADER)
                        .setID(0x3f2da29f8158c233L)
                        .setTTL(100)
                        .build());
        assertThat(output("lease", "grant", "100"))
                .isEqualTo("lease 3f2da29f8158c233 granted with TTL(100s)\n");
        assertThat(output("lease", "grant", "100", "-w", "json"))
                .isEqualTo(
                        HEADER_JSON.replace("}", "")
                                + ",\"ID\":4552473604295017011,\"TTL\":100,\"Error\":\"\"}\n");

        output("lease", "grant", "100", "-w", "protobuf");
        assertThat(etcdctl.bytes()).isEqualTo(HEADER.toByteArray());

        server.reply(
                "Lease/LeaseTimeToLive",
                LeaseTimeToLiveResponse.newBuilder()
                        .setHeader(HEADER)
                        .setID(291)
                        .setTTL(-1)
                        .build());
        assertThat(output("lease", "timetolive", "123"))
                .isEqualTo("lease 0000000000000123 already expired\n");
        assertThat(output("lease", "timetolive", "123", "-w", "json"))
                .isEqualTo(
                        HEADER_JSON.replace("}", "")
                                + ",\"id\":291,\"ttl\":-1,\"granted-ttl\":0,\"keys\":null}\n");

        assertThat(etcdctl.run("lease", "revoke", "123")).isEqualTo(1);
        assertThat(etcdctl.err())
                .isEqualTo(
                        "Error: failed to revoke lease (etcdserver: requested lease not found)\n");
    }

    @Test
    void permissions_are_shown_as_ranges() {
        server.reply(
                "Auth/RoleGet",
                AuthRoleGetResponse.newBuilder()
                        .addPerm(permission(Permission.Type.READ, "a", "b"))
                        .addPerm(permission(Permission.Type.READWRITE, "foo", ""))
                        .addPerm(permission(Permission.Type.WRITE, "pre", "prf"))
                        .addPerm(permission(Permission.Type.READ, "z", "\0"))
                        .build());

        assertThat(output("role", "get", "r1"))
                .isEqualTo(
                        """
                        Role r1
                        KV Read:
                        \t[a, b) (prefix a)
                        \tfoo
                        \t[z, <open ended>
                        KV Write:
                        \tfoo
                        \t[pre, prf) (prefix pre)
                        """);
    }

    private static Permission.Builder permission(Permission.Type type, String key, String end) {
        return Permission.newBuilder()
                .setPermType(type)
                .setKey(ByteString.copyFromUtf8(key))
                .setRangeEnd(ByteString.copyFromUtf8(end));
    }

    @Test
    void hashes_are_shown_in_a_table() {
        server.reply(
                "Maintenance/HashKV",
                HashKVResponse.newBuilder().setHash(7).setHashRevision(28).build());

        assertThat(output("endpoint", "hashkv", "-w", "table"))
                .contains("│ HASH │ HASH REVISION │")
                .contains("│    7 │            28 │");
    }

    @Test
    void members_are_listed_in_a_table() {
        server.reply(
                "Cluster/MemberList",
                MemberListResponse.newBuilder()
                        .setHeader(HEADER)
                        .addMembers(
                                Member.newBuilder()
                                        .setID(0x39654509fd863f2dL)
                                        .setName("m1")
                                        .addPeerURLs("http://127.0.0.1:28012")
                                        .addClientURLs("http://127.0.0.1:28011"))
                        .build());

        assertThat(output("member", "list", "-w", "table"))
                .contains(
                        "│        ID        │ STATUS  │ NAME │       PEER ADDRS       │"
                                + "      CLIENT ADDRS      │ IS LEARNER │\n",
                        "│ 39654509fd863f2d │ started │   m1 │ http://127.0.0.1:28012 │"
                                + " http://127.0.0.1:28011 │      false │\n");
        assertThat(output("member", "list", "--hex", "-w", "json"))
                .contains("\"cluster_id\":\"6836a462048d96fd\"", "\"ID\":\"39654509fd863f2d\"");
    }
}
