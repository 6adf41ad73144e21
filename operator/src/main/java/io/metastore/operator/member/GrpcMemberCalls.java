package io.metastore.operator.member;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.admin.CheckOverridesRequest;
import io.metastore.api.admin.ErrorReason;
import io.metastore.api.admin.FinishUpgradeRequest;
import io.metastore.api.admin.HistoryRequest;
import io.metastore.api.admin.SettingsGrpc;
import io.metastore.api.admin.StandbyStatusRequest;
import io.metastore.api.admin.VersionRequest;
import io.metastore.api.admin.VersionResponse;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberAddRequest;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.MemberPromoteRequest;
import io.metastore.api.etcdserverpb.MemberRemoveRequest;
import io.metastore.api.etcdserverpb.MoveLeaderRequest;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.operator.api.AuthSpec;
import io.metastore.operator.api.ManagedAccess;
import io.metastore.operator.plan.Usage;
import io.netty.channel.ChannelOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Opens a new connection for each call, so that calls never reach a pod that no longer exists.
 * Blocks. Any thread.
 */
public final class GrpcMemberCalls implements MemberCalls {
    private static final long QUESTION_MILLIS_MAX = 2_000;

    /**
     * Removing a leader includes an election, and a promotion waits for the Raft configuration to
     * change.
     */
    private static final long CHANGE_MILLIS_MAX = 10_000;

    private static final Pattern CORRUPT = Pattern.compile("(?:memberID:(\\d+) )?alarm:CORRUPT");

    @Override
    public MemberResponse report(MemberAddress address) {
        try {
            return new MemberResponse(
                    Optional.of(at(address, channel -> report(channel, address))), false);
        } catch (StatusRuntimeException e) {
            return new MemberResponse(
                    Optional.empty(),
                    MemberCallException.reasonOf(e) == ErrorReason.MEMBER_RECOVERING);
        }
    }

    private static MemberReport report(ManagedChannel channel, MemberAddress address) {
        StatusResponse status =
                MaintenanceGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(QUESTION_MILLIS_MAX, TimeUnit.MILLISECONDS)
                        .status(StatusRequest.getDefaultInstance());
        Optional<VersionResponse> version = version(channel);

        return new MemberReport(
                status.getHeader().getClusterId(),
                status.getHeader().getMemberId(),
                status.getLeader(),
                status.getIsLearner(),
                status.getRaftAppliedIndex(),
                status.getHeader().getRevision(),
                status.getDbSize(),
                new Usage(
                        status.getDbSizeInUse(),
                        status.getDbSizeQuota(),
                        version.map(VersionResponse::getDeltaSavedBytes).orElse(0L)),
                status.getVersion(),
                version.map(told -> told.getProgram().getVersion()).orElse(""),
                version.map(GrpcMemberCalls::levels),
                duties(status, version.orElse(VersionResponse.getDefaultInstance())),
                Refusals.of(status, address.metrics()),
                Refusals.troubles(status));
    }

    private static MemberLevels levels(VersionResponse version) {
        return new MemberLevels(version.getLevel(), version.getProgram().getHighestLevel());
    }

    private static Optional<VersionResponse> version(ManagedChannel channel) {
        try {
            return Optional.of(
                    AdminGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(QUESTION_MILLIS_MAX, TimeUnit.MILLISECONDS)
                            .version(VersionRequest.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            // A program without this service counts as one of level 0, which is too old.
            return e.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                    ? Optional.of(VersionResponse.getDefaultInstance())
                    : Optional.empty();
        }
    }

    private static MemberDuties duties(StatusResponse status, VersionResponse version) {
        Set<Long> corrupt =
                status.getErrorsList().stream()
                        .map(CORRUPT::matcher)
                        .filter(Matcher::matches)
                        .map(
                                alarm ->
                                        alarm.group(1) == null
                                                ? 0
                                                : Long.parseUnsignedLong(alarm.group(1)))
                        .collect(Collectors.toSet());
        return new MemberDuties(corrupt, version.getRepairObstacle());
    }

    @Override
    public Optional<ModeReport> mode(MemberAddress address) {
        var request = StandbyStatusRequest.getDefaultInstance();
        return question(address, AdminGrpc.getStandbyStatusMethod(), request, QUESTION_MILLIS_MAX)
                .map(ModeReport::of);
    }

    @Override
    public Lineage lineage(MemberAddress address) {
        var request = HistoryRequest.getDefaultInstance();
        var told =
                require(address, AdminGrpc.getHistoryMethod(), request, QUESTION_MILLIS_MAX)
                        .getHistory();
        long seconds = told.getUnixSeconds();
        return new Lineage(
                told.getId(), seconds == 0 ? Instant.MAX : Instant.ofEpochSecond(seconds));
    }

    @Override
    public Optional<List<MemberEntry>> members(MemberAddress address) {
        MemberListRequest request = MemberListRequest.newBuilder().setLinearizable(true).build();
        return question(address, ClusterGrpc.getMemberListMethod(), request, QUESTION_MILLIS_MAX)
                .map(list -> list.getMembersList().stream().map(GrpcMemberCalls::entry).toList());
    }

    private static MemberEntry entry(Member member) {
        return new MemberEntry(
                member.getID(), member.getName(), member.getPeerURLsList(), member.getIsLearner());
    }

    @Override
    public void addLearner(MemberAddress address, String peerUrl) {
        MemberAddRequest request =
                MemberAddRequest.newBuilder().addPeerURLs(peerUrl).setIsLearner(true).build();
        change(address, ClusterGrpc.getMemberAddMethod(), request);
    }

    @Override
    public void promote(MemberAddress address, long memberId) {
        MemberPromoteRequest request = MemberPromoteRequest.newBuilder().setID(memberId).build();
        change(address, ClusterGrpc.getMemberPromoteMethod(), request);
    }

    @Override
    public void remove(MemberAddress address, long memberId) {
        MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(memberId).build();
        change(address, ClusterGrpc.getMemberRemoveMethod(), request);
    }

    @Override
    public void moveLeader(MemberAddress address, long targetId) {
        MoveLeaderRequest request = MoveLeaderRequest.newBuilder().setTargetID(targetId).build();
        change(address, MaintenanceGrpc.getMoveLeaderMethod(), request);
    }

    @Override
    public void finishUpgrade(MemberAddress address) {
        var request = FinishUpgradeRequest.getDefaultInstance();
        change(address, AdminGrpc.getFinishUpgradeMethod(), request);
    }

    @Override
    public boolean acceptsOverrides(MemberAddress address, Map<String, String> values) {
        var request = CheckOverridesRequest.newBuilder().putAllValues(values).build();
        return question(address, SettingsGrpc.getCheckOverridesMethod(), request, CHANGE_MILLIS_MAX)
                .isPresent();
    }

    @Override
    public void secure(MemberAddress address, AuthSpec auth, ManagedAccess managed) {
        try {
            at(
                    address,
                    channel -> {
                        AccessSync.run(AuthGrpc.newBlockingStub(channel), auth, managed);
                        return channel;
                    });
        } catch (StatusRuntimeException e) {
            throw new MemberCallException("Auth", address.target(), e);
        }
    }

    private static <Q, A> Optional<A> question(
            MemberAddress address, MethodDescriptor<Q, A> method, Q request, long millis) {
        try {
            return Optional.of(call(address, method, request, millis));
        } catch (StatusRuntimeException e) {
            // The planner handles members that do not answer.
            return Optional.empty();
        }
    }

    private static <Q> void change(
            MemberAddress address, MethodDescriptor<Q, ?> method, Q request) {
        var unused = require(address, method, request, CHANGE_MILLIS_MAX);
    }

    /** Makes a call whose failure is a {@link MemberCallException}. */
    static <Q, A> A require(
            MemberAddress address, MethodDescriptor<Q, A> method, Q request, long millis) {
        try {
            return call(address, method, request, millis);
        } catch (StatusRuntimeException e) {
            throw new MemberCallException(
                    String.valueOf(method.getBareMethodName()), address.target(), e);
        }
    }

    private static <Q, A> A call(
            MemberAddress address, MethodDescriptor<Q, A> method, Q request, long millis) {
        return at(
                address,
                channel -> {
                    var options =
                            CallOptions.DEFAULT.withDeadlineAfter(millis, TimeUnit.MILLISECONDS);
                    return ClientCalls.blockingUnaryCall(channel, method, options, request);
                });
    }

    static <T> T at(MemberAddress address, Function<ManagedChannel, T> call) {
        var builder = NettyChannelBuilder.forTarget("dns:///" + address.target());
        // gRPC tries the addresses of a name in turn, and would wait 30 s for a silent one.
        builder.withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) QUESTION_MILLIS_MAX * 3 / 4);
        ClusterTls tls = address.tls();
        ManagedChannel channel =
                tls == null
                        ? builder.usePlaintext().build()
                        : builder.sslContext(tls.context())
                                .addTransportFilter(tls.resumedSessions())
                                .overrideAuthority(tls.host())
                                .build();
        try {
            return call.apply(channel);
        } finally {
            channel.shutdownNow();
        }
    }
}
