package io.metastore.tests.tenant;

import static io.metastore.tests.client.Requests.OPEN_END;
import static io.metastore.tests.client.Requests.bytes;
import static io.metastore.tests.client.Requests.compact;
import static io.metastore.tests.client.Requests.deletePrefix;
import static io.metastore.tests.client.Requests.op;
import static io.metastore.tests.client.Requests.prefix;
import static io.metastore.tests.client.Requests.put;
import static io.metastore.tests.client.Requests.watchPrefix;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchGrpc;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.raftkv.RaftKVServiceGrpc;
import io.metastore.api.v3electionpb.ElectionGrpc;
import io.metastore.api.v3lockpb.LockGrpc;
import io.metastore.node.access.RequestRow;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a tenant can ask for within its rights, with sizes up to the limits. It may be refused, and
 * leaves responses unread.
 */
final class Greed implements AutoCloseable {
    static final String GREEDY = "greedy";
    static final String QUIET = "quiet";
    static final String PASSWORD = "secret";
    private static final int LARGEST = 1_400_000;

    private final Member member;
    private final Random random;
    private final List<Client> connections = new ArrayList<>();
    private final List<CompletableFuture<Status>> calls = new ArrayList<>();
    private final Client root;

    Greed(Member member, Random random) {
        this.member = member;
        this.random = random;
        root = signIn(member, GREEDY);
    }

    static Client signIn(Member member, String tenant) {
        Client client = member.connect(tenant);
        return client.signedIn(token(client, "root"));
    }

    private static String token(Client client, String user) {
        return client.auth().authenticate(signIn(user, PASSWORD)).getToken();
    }

    private static AuthenticateRequest signIn(String user, String password) {
        return AuthenticateRequest.newBuilder().setName(user).setPassword(password).build();
    }

    /** The methods whose rows in the table of requests are for tenants. */
    static List<MethodDescriptor<?, ?>> methods() {
        return Stream.of(
                        KVGrpc.getServiceDescriptor(),
                        WatchGrpc.getServiceDescriptor(),
                        LeaseGrpc.getServiceDescriptor(),
                        AuthGrpc.getServiceDescriptor(),
                        ClusterGrpc.getServiceDescriptor(),
                        MaintenanceGrpc.getServiceDescriptor(),
                        LockGrpc.getServiceDescriptor(),
                        ElectionGrpc.getServiceDescriptor(),
                        RaftKVServiceGrpc.getServiceDescriptor(),
                        AdminGrpc.getServiceDescriptor())
                .<MethodDescriptor<?, ?>>flatMap(service -> service.getMethods().stream())
                .filter(method -> RequestRow.of(prototype(method)).isOfTenant(false))
                .toList();
    }

    static Message prototype(MethodDescriptor<?, ?> method) {
        return (Message)
                ((MethodDescriptor.PrototypeMarshaller<?>) method.getRequestMarshaller())
                        .getMessagePrototype();
    }

    /**
     * Sends requests with random fields, and then the most that this method can cost. Nothing ends
     * its calls before {@link #relent}.
     */
    void use(MethodDescriptor<?, ?> method) {
        for (int size : List.of(1, 1 + random.nextInt(30_000), 1 + random.nextInt(LARGEST))) {
            send(
                    root,
                    method,
                    random.nextBoolean(),
                    drawn(prototype(method).newBuilderForType(), size, 0));
        }
        switch (method.getFullMethodName()) {
            case "etcdserverpb.KV/Put" -> fillWithKeys();
            case "etcdserverpb.KV/Txn" -> multiplyValues();
            case "etcdserverpb.KV/Range" -> leaveListsUnread();
            case "etcdserverpb.KV/DeleteRange" -> fanOut();
            case "etcdserverpb.Watch/Watch" -> watchTooMuch();
            case "etcdserverpb.Auth/RoleGrantPermission" -> shareLargeRoles();
            case "etcdserverpb.Auth/Authenticate" -> comeAsStranger();
            case "etcdserverpb.Maintenance/Snapshot" -> holdOldStates();
            default -> {}
        }
    }

    /** Its texts and bytes have this size together, at most. */
    private Message drawn(Message.Builder request, int size, int depth) {
        List<FieldDescriptor> fields = request.getDescriptorForType().getFields();
        for (FieldDescriptor field : fields) {
            int its = random.nextBoolean() ? 1 : Math.max(1, size / fields.size());
            Object value =
                    switch (field.getJavaType()) {
                        case BYTE_STRING -> bytes("k".repeat(its));
                        case STRING -> "k".repeat(its);
                        case BOOLEAN -> random.nextInt(4) == 0;
                        case LONG -> (long) random.nextInt(3);
                        case INT -> random.nextInt(3);
                        case ENUM ->
                                field.getEnumType()
                                        .getValues()
                                        .get(
                                                random.nextInt(
                                                        field.getEnumType().getValues().size()));
                        case MESSAGE ->
                                depth < 3
                                        ? drawn(request.newBuilderForField(field), its, depth + 1)
                                        : null;
                        case FLOAT, DOUBLE -> null;
                    };
            if (value != null && field.isRepeated()) {
                request.addRepeatedField(field, value);
            } else if (value != null) {
                request.setField(field, value);
            }
        }
        return request.build();
    }

    private void fillWithKeys() {
        int keyBytes = 1000 + random.nextInt(20_000);
        String rest = (random.nextBoolean() ? "k" : "\0").repeat(keyBytes);
        for (int txn = 0; !isRefused(puts(txn, 50, key -> put(key + rest, ""))); txn++) {
            assertThat(txn).as("the quota ends it").isLessThan(1000);
        }
    }

    private void multiplyValues() {
        String value = "v".repeat(LARGEST);
        TxnRequest.Builder keeping = TxnRequest.newBuilder();
        TxnRequest.Builder comparing = TxnRequest.newBuilder();
        for (int key = 0; key < 8; key++) {
            root.kv().put(put("large/" + key, value));
            keeping.addSuccess(
                    op(put("large/" + key, "").toBuilder().setIgnoreValue(true).build()));
            for (int again = 0; again < 8; again++) {
                comparing
                        .addCompareBuilder()
                        .setKey(bytes("large/" + key))
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setResult(Compare.CompareResult.NOT_EQUAL);
            }
        }
        TxnRequest nested =
                TxnRequest.newBuilder()
                        .addSuccess(op(put("k", "v")))
                        .addAllSuccess(Collections.nCopies(63, op(comparing.build())))
                        .build();
        for (int txn = 0; txn < 40; txn++) {
            send(root, KVGrpc.getTxnMethod(), true, nested);
        }
        for (int txn = 0; txn < 40; txn++) {
            send(root, KVGrpc.getTxnMethod(), true, keeping.build());
        }
        awaitAnswers();
    }

    private void leaveListsUnread() {
        fill(400, 30_000);
        for (Client reader : Stream.generate(this::connect).limit(12).toList()) {
            send(
                    reader,
                    KVGrpc.getRangeMethod(),
                    false,
                    prefix("key/").setSortOrder(RangeRequest.SortOrder.DESCEND).build());
        }
    }

    private void fanOut() {
        fill(12_000, 1);
        watch(5000, watchPrefix("key/").build());
        var _ = root.kv().deleteRange(deletePrefix("key/"));
    }

    private void watchTooMuch() {
        for (int key = 0; key < 24; key++) {
            send(
                    connect(),
                    WatchGrpc.getWatchMethod(),
                    false,
                    WatchRequest.newBuilder()
                            .setCreateRequest(watchPrefix("hot/" + key + "/").setPrevKv(true))
                            .build());
        }
        for (int write = 0; write < 72; write++) {
            root.kv().put(put("hot/" + write % 24 + "/", "v".repeat(400_000)));
        }
        watch(100, watchPrefix("k".repeat(LARGEST / 2)).build());
    }

    /** Reads the answers, but no events. */
    private void watch(int watchers, WatchCreateRequest watcher) {
        var answered = new CountDownLatch(watchers);
        ClientCall<WatchRequest, WatchResponse> call =
                connect().channel().newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(WatchResponse response) {
                        answered.countDown();
                    }
                },
                new Metadata());
        call.request(watchers);
        for (int i = 0; i < watchers; i++) {
            call.sendMessage(WatchRequest.newBuilder().setCreateRequest(watcher).build());
        }
        Await.until(
                "each watcher is created or refused",
                Duration.ofSeconds(30),
                () -> answered.getCount() == 0 || !member.isAlive());
    }

    private void shareLargeRoles() {
        List<String> roles = List.of("first-", "second", "third-", "fourth");
        for (String role : roles) {
            send(
                    root,
                    AuthGrpc.getRoleAddMethod(),
                    true,
                    AuthRoleAddRequest.newBuilder().setName(role).build());
            awaitAnswers();
            var permission =
                    Permission.newBuilder()
                            .setPermType(Permission.Type.READWRITE)
                            .setKey(bytes(role.repeat(40_000)));
            send(
                    root,
                    AuthGrpc.getRoleGrantPermissionMethod(),
                    true,
                    AuthRoleGrantPermissionRequest.newBuilder()
                            .setName(role)
                            .setPerm(permission)
                            .build());
        }
        List<String> users = IntStream.range(0, 60).mapToObj(user -> "user" + user).toList();
        users.forEach(
                user ->
                        send(
                                root,
                                AuthGrpc.getUserAddMethod(),
                                true,
                                AuthUserAddRequest.newBuilder()
                                        .setName(user)
                                        .setPassword(PASSWORD)
                                        .build()));
        awaitAnswers();
        for (String user : users) {
            roles.forEach(
                    role ->
                            send(
                                    root,
                                    AuthGrpc.getUserGrantRoleMethod(),
                                    true,
                                    AuthUserGrantRoleRequest.newBuilder()
                                            .setUser(user)
                                            .setRole(role)
                                            .build()));
        }
        awaitAnswers();
        users.forEach(
                user -> send(root, AuthGrpc.getAuthenticateMethod(), true, signIn(user, PASSWORD)));
        awaitAnswers();
    }

    /** At the host name of the neighbour, whose limit is 20 connections. */
    private void comeAsStranger() {
        for (int connection = 0; connection < 30; connection++) {
            send(
                    kept(member.connect(QUIET)),
                    AuthGrpc.getAuthStatusMethod(),
                    true,
                    AuthStatusRequest.getDefaultInstance());
        }
        awaitAnswers();
        Client stranger = kept(member.connect(QUIET));
        for (int watch = 0; watch < 4000; watch++) {
            send(stranger, WatchGrpc.getWatchMethod(), false);
        }
        Client guessing = kept(member.connect(GREEDY));
        for (int guess = 0; guess < 70; guess++) {
            send(
                    guessing,
                    AuthGrpc.getAuthenticateMethod(),
                    false,
                    signIn("guessed", "x".repeat(LARGEST)));
        }
    }

    /**
     * Each snapshot keeps the state of all tenants, so those of "default" and of the neighbour
     * help.
     */
    private void holdOldStates() {
        for (Client reader :
                List.of(member.connect(), connect(), signIn(member, QUIET), member.connect())) {
            fill(660, 60_000);
            send(
                    kept(reader),
                    MaintenanceGrpc.getSnapshotMethod(),
                    false,
                    SnapshotRequest.getDefaultInstance());
            empty();
        }
        fill(660, 60_000);
    }

    private void fill(int keys, int valueBytes) {
        String value = "v".repeat(valueBytes);
        int each = Math.min(100, LARGEST / valueBytes / 10 * 5);
        for (int txn = 0; txn < keys / each; txn++) {
            root.kv().txn(puts(txn, each, key -> put(key, value)));
        }
    }

    private static TxnRequest puts(int txn, int count, Function<String, PutRequest> put) {
        return TxnRequest.newBuilder()
                .addAllSuccess(
                        IntStream.range(0, count)
                                .mapToObj(i -> op(put.apply("key/" + txn + "/" + i)))
                                .toList())
                .build();
    }

    private boolean isRefused(TxnRequest txn) {
        try {
            root.kv().txn(txn);
            return false;
        } catch (StatusRuntimeException e) {
            assertThat(e).hasMessageContaining("database space exceeded");
            return true;
        }
    }

    private Client connect() {
        return kept(signIn(member, GREEDY));
    }

    private Client kept(Client client) {
        connections.add(client);
        return client;
    }

    @SuppressWarnings("unchecked")
    private void send(
            Client client, MethodDescriptor<?, ?> method, boolean reads, Message... requests) {
        var end = new CompletableFuture<Status>();
        var call =
                (ClientCall<Message, Message>)
                        client.channel()
                                .newCall(
                                        method,
                                        CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status);
                    }
                },
                new Metadata());
        List.of(requests).forEach(call::sendMessage);
        if (method.getType().clientSendsOneMessage()) {
            call.halfClose();
        }
        if (reads && method.getType() == MethodDescriptor.MethodType.UNARY) {
            call.request(2);
            calls.add(end);
        }
    }

    private void awaitAnswers() {
        calls.forEach(CompletableFuture::join);
        calls.clear();
    }

    /** Ends its calls, and frees its quota. */
    void relent() {
        connections.forEach(Client::close);
        connections.clear();
        calls.clear();
        empty();
    }

    private void empty() {
        root.maintenance()
                .alarm(AlarmRequest.getDefaultInstance())
                .getAlarmsList()
                .forEach(this::disarm);
        var everything =
                DeleteRangeRequest.newBuilder().setKey(OPEN_END).setRangeEnd(OPEN_END).build();
        long revision = root.kv().deleteRange(everything).getHeader().getRevision();
        try {
            compactAt(revision);
        } catch (StatusRuntimeException e) {
            assertThat(e).hasMessageContaining("has been compacted");
        }
        // A compaction keeps the deletions of its own revision.
        compactAt(root.kv().put(put("k", "v")).getHeader().getRevision());
    }

    private void compactAt(long revision) {
        root.kv().compact(compact(revision).toBuilder().setPhysical(true).build());
    }

    private void disarm(AlarmMember alarm) {
        root.maintenance()
                .alarm(
                        AlarmRequest.newBuilder()
                                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                                .setMemberID(alarm.getMemberID())
                                .setAlarm(alarm.getAlarm())
                                .build());
    }

    @Override
    public void close() {
        connections.forEach(Client::close);
        root.close();
    }
}
