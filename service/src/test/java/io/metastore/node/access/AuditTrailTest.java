package io.metastore.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.metastore.Eventually;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.auth.AuthState;
import io.metastore.command.Author;
import io.metastore.log.AuditLog;
import io.metastore.log.Rotation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditTrailTest {
    private static final String WHO =
            "{\"time\":\"2027-01-15T08:00:00Z\",\"user\":\"alice\",\"from\":\"192.0.2.1:5000\","
                    + "\"api\":\"grpc\",";

    @TempDir Path folder;

    private AuditLog log;
    private Caller alice;

    @BeforeEach
    void open() throws IOException {
        log =
                AuditLog.open(
                        folder.resolve("audit.log").toString(),
                        new Rotation(1, 0, 0, false, false));
        alice =
                new Caller(
                        new Principal(Author.newBuilder().setUser("alice").build()),
                        new Origin("192.0.2.1:5000", "grpc"),
                        Runnable::run,
                        new Caller.Rules(
                                () -> AuthState.OFF,
                                (lease, from) -> null,
                                executor -> CompletableFuture.completedFuture(null)),
                        new AuditTrail(log, () -> 1_800_000_000_000L));
    }

    private List<String> lines() throws IOException {
        Path file = folder.resolve("audit.log");
        // Closing the log waits only a few seconds for a slow disk.
        Eventually.until("a line", () -> file.toFile().length() > 0);
        log.close();
        return Files.readAllLines(file);
    }

    private void change(Message request, Message response) {
        alice.changing(request, check -> {}, () -> CompletableFuture.completedFuture(response));
    }

    @Test
    void a_change_is_shown_without_its_value() throws IOException {
        PutResponse.Builder response = PutResponse.newBuilder();
        response.getHeaderBuilder().setRevision(7);
        change(
                PutRequest.newBuilder().setKey(key("a\0")).setValue(key("secret")).build(),
                response.build());

        assertThat(lines())
                .containsExactly(
                        WHO
                                + "\"request\":\"Put\",\"key\":\"a\\\\000\",\"outcome\":\"ok\","
                                + "\"revision\":7}");
    }

    @Test
    void passwords_are_never_shown() throws IOException {
        change(
                AuthUserAddRequest.newBuilder()
                        .setName("bob")
                        .setPassword("secret")
                        .setHashedPassword("secret")
                        .build(),
                PutResponse.getDefaultInstance());

        assertThat(lines())
                .containsExactly(
                        WHO + "\"request\":\"AuthUserAdd\",\"name\":\"bob\",\"outcome\":\"ok\"}");
    }

    /** The request has a field with the same name as the label of the sender. */
    @Test
    void a_request_cannot_hide_who_sent_it() throws IOException {
        change(
                AuthUserGrantRoleRequest.newBuilder().setUser("bob").setRole("root").build(),
                PutResponse.getDefaultInstance());

        assertThat(lines())
                .containsExactly(
                        WHO
                                + "\"request\":\"AuthUserGrantRole\",\"name\":\"bob\","
                                + "\"role\":\"root\",\"outcome\":\"ok\"}");
    }

    /** A client that signs in has proved nothing yet. */
    @Test
    void signing_in_is_shown_without_the_password() throws IOException {
        change(
                AuthenticateRequest.newBuilder().setName("bob").setPassword("secret").build(),
                PutResponse.getDefaultInstance());

        assertThat(lines())
                .containsExactly(
                        WHO + "\"request\":\"Authenticate\",\"name\":\"bob\",\"outcome\":\"ok\"}");
    }

    @Test
    void a_transaction_names_the_keys_that_it_may_change() throws IOException {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(key("a")).setValue(key("secret"));
        txn.addFailureBuilder()
                .getRequestTxnBuilder()
                .addSuccessBuilder()
                .getRequestDeleteRangeBuilder()
                .setKey(key("b"))
                .setRangeEnd(key("c"));
        change(txn.build(), PutResponse.getDefaultInstance());

        assertThat(lines())
                .containsExactly(
                        WHO
                                + "\"request\":\"Txn\",\"keys\":[\"put a\",\"delete b to c\"],"
                                + "\"outcome\":\"ok\"}");
    }

    @Test
    void a_failed_change_is_shown_with_its_error() throws IOException {
        alice.changing(
                LeaseRevokeRequest.newBuilder().setID(0xabc).build(),
                check -> {},
                () -> CompletableFuture.failedFuture(EtcdError.LEASE_NOT_FOUND.exception()));

        assertThat(lines())
                .containsExactly(
                        WHO
                                + "\"request\":\"LeaseRevoke\",\"ID\":\"abc\",\"outcome\":"
                                + "\"etcdserver: requested lease not found\"}");
    }

    @Test
    void a_read_is_only_shown_if_it_was_refused() throws IOException {
        RangeRequest range = RangeRequest.newBuilder().setKey(key("a")).build();
        alice.reading(range, check -> {}, () -> CompletableFuture.completedFuture(range));
        alice.reading(
                range,
                check -> {},
                () -> CompletableFuture.failedFuture(EtcdError.COMPACTED.exception()));
        CompletionStage<RangeRequest> refused =
                alice.reading(
                        range,
                        check -> {},
                        () -> {
                            throw EtcdError.PERMISSION_DENIED.exception();
                        });
        assertThat(refused.toCompletableFuture()).isCompletedExceptionally();

        assertThat(lines())
                .containsExactly(
                        WHO
                                + "\"request\":\"Range\",\"key\":\"a\",\"outcome\":"
                                + "\"etcdserver: permission denied\"}");
    }

    private static ByteString key(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
