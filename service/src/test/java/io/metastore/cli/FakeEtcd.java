package io.metastore.cli;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AlarmResponse;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberListResponse;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.api.raftkv.GetNodeInfoResponse;
import io.metastore.api.raftkv.RaftKVServiceGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Three members with their own status and alarms. Another cluster has their data. */
final class FakeEtcd implements AutoCloseable {
    final List<String> urls = new ArrayList<>();
    final Set<Long> corrupt = ConcurrentHashMap.newKeySet();

    /** Revisions that only the status shows. */
    volatile int unseenWrites;

    /** A proxy answers in place of the members. */
    volatile boolean cutOff;

    volatile boolean oldMetaStore;
    volatile long leader = 1;
    volatile String version = "3.7.3";

    /** Whether another cluster answers at their addresses. */
    volatile BooleanSupplier replaced = () -> false;

    private final StandbySite data;
    private final List<Server> servers = new ArrayList<>();

    FakeEtcd(StandbySite data) throws IOException {
        this.data = data;
        for (int id = 1; id <= 3; id++) {
            serveAs(id);
        }
    }

    /** Opens a port that responds as a member. Only the first three are advertised. */
    void serveAs(long id) throws IOException {
        Server server =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .fallbackHandlerRegistry(new Methods(id))
                        .build()
                        .start();
        servers.add(server);
        urls.add("http://127.0.0.1:" + server.getPort());
    }

    void stop(int member) {
        try {
            servers.get(member).shutdownNow().awaitTermination();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void stopAll() {
        for (int port = 0; port < servers.size(); port++) {
            stop(port);
        }
    }

    @Override
    public void close() {
        stopAll();
    }

    private final class Methods extends HandlerRegistry {
        private final long id;

        Methods(long id) {
            this.id = id;
        }

        @Override
        public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
                String name, @Nullable String authority) {
            // An empty message keeps all fields as unknown ones.
            var bytes = ProtoUtils.marshaller(Empty.getDefaultInstance());
            var any =
                    MethodDescriptor.newBuilder(bytes, bytes)
                            .setFullMethodName(name)
                            .setType(MethodDescriptor.MethodType.UNKNOWN)
                            .build();
            if (cutOff) {
                return ServerMethodDefinition.create(
                        any,
                        (call, headers) -> {
                            call.close(Status.UNAVAILABLE, new Metadata());
                            return new ServerCall.Listener<>() {};
                        });
            }
            return switch (name) {
                case "etcdserverpb.Maintenance/Status" ->
                        unary(MaintenanceGrpc.getStatusMethod(), request -> status(id));
                case "etcdserverpb.Maintenance/Alarm" ->
                        unary(MaintenanceGrpc.getAlarmMethod(), FakeEtcd.this::alarm);
                case "etcdserverpb.Cluster/MemberList" ->
                        unary(ClusterGrpc.getMemberListMethod(), request -> members());
                case "raftkv.v1.RaftKVService/GetNodeInfo" ->
                        oldMetaStore
                                ? unary(
                                        RaftKVServiceGrpc.getGetNodeInfoMethod(),
                                        request -> GetNodeInfoResponse.getDefaultInstance())
                                : null;
                default ->
                        name.startsWith("etcdserverpb.")
                                ? ServerMethodDefinition.create(any, forwarding(any))
                                : null;
            };
        }
    }

    private StatusResponse status(long id) {
        return StatusResponse.newBuilder()
                .setLeader(leader)
                .setVersion(version)
                .setHeader(
                        ResponseHeader.newBuilder()
                                .setClusterId(
                                        replaced.getAsBoolean() ? 99 : data.status().getClusterId())
                                .setMemberId(id)
                                .setRevision(data.revision() + unseenWrites))
                .build();
    }

    private AlarmResponse alarm(AlarmRequest request) {
        if (request.getAction() == AlarmRequest.AlarmAction.ACTIVATE) {
            corrupt.add(request.getMemberID());
        } else if (request.getAction() == AlarmRequest.AlarmAction.DEACTIVATE) {
            corrupt.remove(request.getMemberID());
        }
        var response = AlarmResponse.newBuilder();
        for (long member : corrupt) {
            response.addAlarms(
                    AlarmMember.newBuilder().setMemberID(member).setAlarm(AlarmType.CORRUPT));
        }
        return response.build();
    }

    private MemberListResponse members() {
        var response = MemberListResponse.newBuilder();
        for (int i = 0; i < 3; i++) {
            response.addMembers(Member.newBuilder().setID(i + 1L).addClientURLs(urls.get(i)));
        }
        return response.build();
    }

    private static <Q, A extends Message> ServerMethodDefinition<Q, A> unary(
            MethodDescriptor<Q, A> method, Function<Q, A> answer) {
        return ServerMethodDefinition.create(
                method,
                ServerCalls.asyncUnaryCall(
                        (request, observer) -> {
                            observer.onNext(answer.apply(request));
                            observer.onCompleted();
                        }));
    }

    private ServerCallHandler<Empty, Empty> forwarding(MethodDescriptor<Empty, Empty> method) {
        return (near, headers) -> {
            ClientCall<Empty, Empty> far = data.channel.newCall(method, CallOptions.DEFAULT);
            near.sendHeaders(new Metadata());
            far.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onMessage(Empty message) {
                            near.sendMessage(message);
                        }

                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            near.close(status, new Metadata());
                        }
                    },
                    headers);
            far.request(1_000_000);
            near.request(1_000_000);
            return new ServerCall.Listener<>() {
                @Override
                public void onMessage(Empty message) {
                    far.sendMessage(message);
                }

                @Override
                public void onHalfClose() {
                    far.halfClose();
                }

                @Override
                public void onCancel() {
                    far.cancel("the client has gone", null);
                }
            };
        };
    }
}
