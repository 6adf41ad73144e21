package io.metastore.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AuthRoleDeleteResponse;
import io.metastore.api.etcdserverpb.AuthRoleGetResponse;
import io.metastore.api.etcdserverpb.AuthRoleListResponse;
import io.metastore.api.etcdserverpb.AuthUserGetResponse;
import io.metastore.api.etcdserverpb.AuthUserListResponse;
import io.metastore.api.etcdserverpb.DeleteRangeResponse;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberListResponse;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever chooses a name or a key must not decide what the terminal of someone else does. */
class NamesOnTerminalTest {
    private static final String NAME = "a\nb\u001b[31m\u009b\u202ez";
    private static final ByteString KEY = ByteString.copyFromUtf8(NAME);

    private final CannedServer server = new CannedServer();
    private final EtcdctlRun etcdctl = new EtcdctlRun(server.endpoint());

    @BeforeEach
    void respond() {
        var key = KeyValue.newBuilder().setKey(KEY).setValue(ByteString.copyFromUtf8("1\n\t2"));
        server.reply("KV/Range", RangeResponse.newBuilder().addKvs(key).build());
        server.reply("KV/DeleteRange", DeleteRangeResponse.newBuilder().addPrevKvs(key).build());
        server.reply("Auth/UserList", AuthUserListResponse.newBuilder().addUsers(NAME).build());
        server.reply("Auth/UserGet", AuthUserGetResponse.newBuilder().addRoles(NAME).build());
        server.reply("Auth/RoleList", AuthRoleListResponse.newBuilder().addRoles(NAME).build());
        server.reply("Auth/RoleDelete", AuthRoleDeleteResponse.getDefaultInstance());
        server.reply(
                "Auth/RoleGet",
                AuthRoleGetResponse.newBuilder()
                        .addPerm(Permission.newBuilder().setKey(KEY))
                        .build());
        server.reply(
                "Lease/LeaseTimeToLive",
                LeaseTimeToLiveResponse.newBuilder().setGrantedTTL(5).addKeys(KEY).build());
        server.reply(
                "Cluster/MemberList",
                MemberListResponse.newBuilder()
                        .addMembers(Member.newBuilder().setName(NAME))
                        .build());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private int run(String command) {
        return etcdctl.run(command.replace("NAME", NAME).split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get a",
                "get a -w table",
                "get a -w fields",
                "get a -w json --text",
                "del a --prev-kv",
                "ls",
                "tree",
                "find a",
                "du NAME",
                "export",
                "user list",
                "user list -w json",
                "user get NAME",
                "user get NAME --detail",
                "user can NAME read NAME",
                "role list",
                "role get NAME",
                "role delete NAME",
                "lease timetolive 1 --keys",
                "member list",
                "member list -w table"
            })
    void a_name_stays_on_its_line_and_has_no_effect(String command) {
        etcdctl.forPeople();

        assertThat(run(command)).isZero();

        assertThat(etcdctl.out())
                .containsPattern("a\\\\nb\\\\(x|u00)1b\\[31m\\\\u009b\\\\u202ez")
                .doesNotContain("a\nb", "\u001b", "\u009b", "\u202e");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get a", "ls", "user list", "role get r", "lease timetolive 1 --keys"})
    void scripts_get_the_name_itself(String command) {
        etcdctl.asMetastore();

        assertThat(run(command)).isZero();

        assertThat(etcdctl.out()).contains(NAME);
    }

    @Test
    void values_and_layouts_keep_their_lines_and_tabs() {
        etcdctl.forPeople();

        assertThat(run("get a")).isZero();
        assertThat(etcdctl.out()).endsWith("z\n1\n\t2\n");
        assertThat(run("user get u")).isZero();
        assertThat(etcdctl.out()).startsWith("User: u\nRoles: a");
        assertThat(run("role get r")).isZero();
        assertThat(etcdctl.out()).startsWith("Role r\nKV Read:\n\ta");
    }

    @Test
    void an_error_that_repeats_a_name_has_no_effect() {
        assertThat(run("user can u NAME k")).isEqualTo(128);

        assertThat(etcdctl.err()).contains("b\\u001b[31m\\u009b\\u202ez");
    }
}
