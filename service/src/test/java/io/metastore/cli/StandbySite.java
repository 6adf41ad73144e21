package io.metastore.cli;

import com.google.protobuf.ByteString;
import io.grpc.ClientInterceptor;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.metastore.api.admin.AddIndexRequest;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.admin.Index;
import io.metastore.api.admin.IndexStatus;
import io.metastore.api.admin.ListIndexesRequest;
import io.metastore.api.admin.RemoveIndexRequest;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.HashKVRequest;
import io.metastore.api.etcdserverpb.HashKVResponse;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.LeaseLeasesRequest;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.grpc.SoloServer;
import io.metastore.node.SoloMember;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A cluster of one member without a disk, and a client of it. */
final class StandbySite implements AutoCloseable {
    final SoloMember member;
    final String url;
    final ManagedChannel channel;
    private final SoloServer server;

    StandbySite(long clusterId) throws Exception {
        member = SoloMember.ofCluster(clusterId);
        server = new SoloServer(member);
        url = "http://" + server.endpoint();
        channel =
                Grpc.newChannelBuilder(server.endpoint(), InsecureChannelCredentials.create())
                        .build();
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    StandbyStatusResponse status() {
        return member.node().tenant().standby().status().now();
    }

    Mode mode() {
        return status().getState().getMode();
    }

    long revision() {
        return status().getRevision();
    }

    KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel);
    }

    LeaseGrpc.LeaseBlockingStub leases() {
        return LeaseGrpc.newBlockingStub(channel);
    }

    AuthGrpc.AuthBlockingStub auth() {
        return AuthGrpc.newBlockingStub(channel);
    }

    @SuppressWarnings("CheckReturnValue") // they fail with exceptions
    void protect(String password) {
        addRoot("root", password);
        auth().authEnable(AuthEnableRequest.getDefaultInstance());
    }

    /** Adds a user with the role root. */
    void addRoot(String name, String password) {
        auth().userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword(password).build());
        auth().userGrantRole(
                        AuthUserGrantRoleRequest.newBuilder()
                                .setUser(name)
                                .setRole("root")
                                .build());
    }

    /** That of the user root. */
    void changePassword(String old, String next) {
        authAsRoot(old)
                .userChangePassword(
                        AuthUserChangePasswordRequest.newBuilder()
                                .setName("root")
                                .setPassword(next)
                                .build());
    }

    AuthGrpc.AuthBlockingStub authAsRoot(String password) {
        return auth().withInterceptors(token(password));
    }

    ClientInterceptor token(String password) {
        var headers = new Metadata();
        headers.put(
                Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
                auth().authenticate(
                                AuthenticateRequest.newBuilder()
                                        .setName("root")
                                        .setPassword(password)
                                        .build())
                        .getToken());
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    void put(String key, String value) {
        put(key, value, 0);
    }

    void put(String key, String value, long lease) {
        var _ =
                kv().put(
                                PutRequest.newBuilder()
                                        .setKey(bytes(key))
                                        .setValue(bytes(value))
                                        .setLease(lease)
                                        .build());
    }

    void delete(String key) {
        var _ = kv().deleteRange(DeleteRangeRequest.newBuilder().setKey(bytes(key)).build());
    }

    void grant(long id, long seconds) {
        var _ =
                leases().leaseGrant(
                                LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds).build());
    }

    void compact(long revision) {
        var _ = kv().compact(CompactionRequest.newBuilder().setRevision(revision).build());
    }

    void addIndex(String name) {
        var index = Index.newBuilder().setName(name).setField("f");
        var _ =
                AdminGrpc.newBlockingStub(channel)
                        .addIndex(AddIndexRequest.newBuilder().setIndex(index).build());
    }

    void removeIndex(String name) {
        var _ =
                AdminGrpc.newBlockingStub(channel)
                        .removeIndex(RemoveIndexRequest.newBuilder().setName(name).build());
    }

    /** By the names of the indexes. */
    Map<String, Long> indexedKeys() {
        return AdminGrpc.newBlockingStub(channel)
                .listIndexes(ListIndexesRequest.getDefaultInstance())
                .getIndexesList()
                .stream()
                .collect(
                        Collectors.toMap(
                                status -> status.getIndex().getName(), IndexStatus::getKeys));
    }

    /** One step of a switch, as a command that is killed afterwards. */
    StandbyStatusResponse change(Action action, StandbySite primary, ClientInterceptor... user) {
        return AdminGrpc.newBlockingStub(channel)
                .withInterceptors(user)
                .changeMode(
                        ChangeModeRequest.newBuilder()
                                .setAction(action)
                                .setExpectedEpoch(status().getState().getEpoch())
                                .setPrimary(primary.url)
                                .setPrimaryClusterId(primary.status().getClusterId())
                                .build());
    }

    /** The revisions, the hash of the history, the leases and the version of the users. */
    List<Object> contents() {
        HashKVResponse hash =
                MaintenanceGrpc.newBlockingStub(channel).hashKV(HashKVRequest.getDefaultInstance());
        return List.of(
                hash.getHeader().getRevision(),
                hash.getCompactRevision(),
                hash.getHash(),
                Set.copyOf(
                        leases().leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                                .getLeasesList()),
                status().getAuthRevision());
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.close();
    }
}
