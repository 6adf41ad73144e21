package io.metastore.apply;

import static io.metastore.apply.AuthApplierTest.addRole;
import static io.metastore.apply.AuthApplierTest.addUser;
import static io.metastore.apply.AuthApplierTest.byRoot;
import static io.metastore.apply.AuthApplierTest.enable;
import static io.metastore.apply.AuthApplierTest.grantRole;
import static io.metastore.apply.AuthApplierTest.password;
import static io.metastore.apply.AuthApplierTest.permission;
import static io.metastore.apply.Requests.command;
import static io.metastore.apply.Requests.delete;
import static io.metastore.apply.Requests.op;
import static io.metastore.apply.Requests.put;
import static io.metastore.apply.Requests.range;
import static io.metastore.apply.Requests.success;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.Compare.CompareResult;
import io.metastore.api.etcdserverpb.Compare.CompareTarget;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.command.Author;
import io.metastore.command.Command;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What the author of a command may do when it is applied. Alice may read r and s, and write w and
 * s.
 */
class CommandPermissionsTest {
    private static final Author ALICE = Author.newBuilder().setUser("alice").build();

    private final ApplyFixture fixture = new ApplyFixture();

    @BeforeEach
    void enableAuthentication() {
        for (Command command :
                new Command[] {
                    addUser("root"),
                    grantRole("root", "root"),
                    addUser("alice"),
                    addRole("app"),
                    permission("app", Permission.Type.READ, "r", ""),
                    permission("app", Permission.Type.WRITE, "w", ""),
                    permission("app", Permission.Type.READWRITE, "s", ""),
                    grantRole("alice", "app"),
                    enable()
                }) {
            fixture.answer(command, Message.class);
        }
    }

    @Test
    void nobody_is_refused() {
        assertThat(fixture.refusal(command(put("s")))).isEqualTo(EtcdError.USER_EMPTY);
        assertThat(fixture.refusal(addUser("bob"))).isEqualTo(EtcdError.USER_EMPTY);
    }

    @Test
    void the_member_itself_may_do_everything() {
        Author member = Author.newBuilder().setMember(true).build();
        fixture.answer(by(member, command(put("x").setPrevKv(true))), Message.class);
        fixture.answer(by(member, addUser("bob")), Message.class);
    }

    @Test
    void a_put_needs_the_permission_to_write() {
        assertPermitted(command(put("w")));
        assertDenied(command(put("r")));
        assertDenied(command(put("w").setPrevKv(true)));
        assertPermitted(command(put("s").setPrevKv(true)));
    }

    @Test
    void a_deletion_needs_the_whole_range() {
        assertPermitted(command(delete("w", "")));
        assertDenied(command(delete("w", "x")));
        assertDenied(command(delete("w", "").setPrevKv(true)));
    }

    @Test
    void a_txn_needs_the_permissions_for_both_branches_and_its_compares() {
        assertPermitted(command(success(op(put("w")))));
        TxnRequest.Builder other = success(op(put("w"))).addFailure(op(put("r")));
        assertDenied(command(other));
        assertDenied(
                command(
                        success(op(put("w")))
                                .addCompare(
                                        Requests.compare(
                                                "w", CompareTarget.VERSION, CompareResult.EQUAL))));
        RequestOp nested = RequestOp.newBuilder().setRequestTxn(other).build();
        assertDenied(command(success(nested)));
        assertDenied(
                command(
                        success(
                                op(put("w")),
                                RequestOp.newBuilder().setRequestRange(range("w", "")).build())));
    }

    @Test
    void a_lease_belongs_to_those_who_may_write_all_its_keys() {
        fixture.apply(
                byRoot(
                        Command.newBuilder()
                                .setLeaseGrant(LeaseGrantRequest.newBuilder().setID(7).setTTL(60))
                                .build()));
        assertPermitted(command(put("w").setLease(7)));
        assertPermitted(command(put("s").setLease(7)));
        fixture.answer(byRoot(command(put("r").setLease(7))), Message.class);

        assertDenied(command(put("w").setLease(7)));
        Command revocation =
                Command.newBuilder()
                        .setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(7))
                        .build();
        assertDenied(revocation);
        fixture.answer(byRoot(revocation), Message.class);
    }

    @Test
    void only_root_manages_users() {
        assertDenied(addUser("bob"));
        fixture.answer(byRoot(addUser("bob")), Message.class);
        Author nobody = Author.newBuilder().setUser("nobody").build();
        assertThat(fixture.refusal(by(nobody, addUser("x")))).isEqualTo(EtcdError.USER_NOT_FOUND);
    }

    @Test
    void a_write_of_somebody_who_has_another_password_by_now_is_refused() {
        long credential = fixture.auth.state().account("alice").credential();
        Author before = ALICE.toBuilder().setCredential(credential).build();
        fixture.answer(by(before, command(put("w"))), Message.class);
        fixture.answer(byRoot(password("alice", "other")), Message.class);

        assertThat(fixture.refusal(by(before, command(put("w")))))
                .isEqualTo(EtcdError.INVALID_AUTH_TOKEN);
    }

    @Test
    void an_author_may_be_limited_to_a_revision() {
        Author now = ALICE.toBuilder().setAuthRevision(fixture.auth.state().revision()).build();
        fixture.answer(by(now, command(put("w"))), Message.class);
        fixture.answer(byRoot(addUser("bob")), Message.class);

        assertThat(fixture.refusal(by(now, command(put("w")))))
                .isEqualTo(EtcdError.AUTH_OLD_REVISION);
    }

    private void assertPermitted(Command command) {
        fixture.answer(by(ALICE, command), Message.class);
    }

    private void assertDenied(Command command) {
        assertThat(fixture.refusal(by(ALICE, command))).isEqualTo(EtcdError.PERMISSION_DENIED);
    }

    private static Command by(Author author, Command command) {
        return command.toBuilder().setAuthor(author).build();
    }
}
