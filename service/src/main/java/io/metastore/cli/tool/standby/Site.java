package io.metastore.cli.tool.standby;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.metastore.api.EtcdError;
import io.metastore.api.OwnHeaders;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.ChangeModeRequest.Action;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyStatusRequest;
import io.metastore.api.admin.StandbyStatusResponse;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.api.raftkv.GetNodeInfoRequest;
import io.metastore.api.raftkv.RaftKVServiceGrpc;
import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One of the two clusters, through one of its members at a time. Failures are explained as {@link
 * ToolFailure}. Used by one thread.
 */
final class Site implements AutoCloseable {
    private static final Set<String> WRONG_USER =
            Stream.of(
                            EtcdError.USER_EMPTY,
                            EtcdError.AUTH_FAILED,
                            EtcdError.PERMISSION_DENIED,
                            EtcdError.INVALID_AUTH_TOKEN,
                            EtcdError.AUTH_OLD_REVISION,
                            EtcdError.USER_NOT_FOUND)
                    .map(EtcdError::message)
                    .collect(Collectors.toUnmodifiableSet());

    private static final Pattern FLAGS =
            Pattern.compile("--(cacert|cert|key|user|password|insecure-skip-tls-verify)\\b");

    /** The same members with each user that may be right. */
    private final List<ConnectionOptions> users;

    private final List<Endpoint> endpoints;
    private final String flagPrefix;
    private int user;
    private int endpoint;
    private @Nullable Connection connection;

    Site(ConnectionOptions options) {
        this(List.of(options), "--");
    }

    private Site(List<ConnectionOptions> users, String flagPrefix) {
        this.flagPrefix = flagPrefix;
        this.users = users;
        this.endpoints = options().endpoints();
        // Wrong flags and unreadable certificates do not get better by trying again.
        users.forEach(each -> each.connect(endpoints.get(0)).close());
    }

    /** A standby has the users of its primary, from the first copy on. */
    static Site ofStandby(ConnectionOptions options, ConnectionOptions primary) {
        return new Site(List.of(options, options.withUserOf(primary)), "--");
    }

    /** The cluster of {@code --from}, whose flags have other names. */
    static Site ofSource(ConnectionOptions options) {
        return new Site(List.of(options), "--from-");
    }

    ConnectionOptions options() {
        return users.get(user % users.size());
    }

    Connection connection() {
        if (connection == null) {
            connection = connect();
        }
        return connection;
    }

    /** A further connection to the present member. */
    Connection connect() {
        return options().connect(endpoints.get(endpoint % endpoints.size()));
    }

    /** A channel on which a standby answers like a primary. */
    Channel acceptingStandby() {
        var headers = new Metadata();
        headers.put(OwnHeaders.ACCEPT_STANDBY, "true");
        return ClientInterceptors.intercept(
                connection().channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Sends a request that may be repeated, to each member and as each user until it succeeds. */
    <T> T call(Function<Channel, T> request) {
        for (int left = endpoints.size() * (users.size() + 1); ; left--) {
            try {
                return request.apply(connection().channel());
            } catch (StatusRuntimeException e) {
                ToolFailure failure = failed(e);
                if (left <= 1 || !isWorthRepeating(e.getStatus())) {
                    throw failure;
                }
            }
        }
    }

    private static boolean isWorthRepeating(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE
                || status.getCode() == Status.Code.DEADLINE_EXCEEDED
                || WRONG_USER.contains(String.valueOf(status.getDescription()))
                || EtcdError.NOT_SUPPORTED_FOR_LEARNER.message().equals(status.getDescription());
    }

    /** Explains a failure. The next request goes to another member, or as another user. */
    ToolFailure failed(StatusRuntimeException cause) {
        String reason = String.valueOf(connection().failure(cause).getMessage());
        boolean denied =
                EtcdError.PERMISSION_DENIED.message().equals(cause.getStatus().getDescription());
        var failure =
                new ToolFailure(
                        FLAGS.matcher(reason).replaceAll(flagPrefix + "$1")
                                + (denied ? "; the user needs the role root" : ""),
                        cause);
        if (WRONG_USER.contains(String.valueOf(cause.getStatus().getDescription()))) {
            user++;
            close();
        } else if (cause.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
            endpoint++;
            close();
        }
        return failure;
    }

    /** The status of a MetaStore cluster that can be a standby. */
    StandbyStatusResponse status() {
        StandbyStatusResponse status = statusUnlessEtcd();
        if (status == null) {
            throw new ToolFailure(this + " is etcd or an old MetaStore, which cannot be a standby");
        }
        if (status.getImportBytesMax() == 0) {
            throw new ToolFailure(this + ": " + EtcdError.LEVEL_TOO_LOW.message());
        }
        return status;
    }

    /** Null for etcd. A MetaStore from before standbys is a primary whose level is too low. */
    @Nullable StandbyStatusResponse statusUnlessEtcd() {
        return call(this::statusUnlessEtcd).orElse(null);
    }

    private Optional<StandbyStatusResponse> statusUnlessEtcd(Channel channel) {
        var admin = options().limited(AdminGrpc.newBlockingStub(channel));
        // The oldest versions have no other service of their own.
        var oldest = options().limited(RaftKVServiceGrpc.newBlockingStub(channel));
        Optional<StandbyStatusResponse> status =
                unlessUnknown(() -> admin.standbyStatus(StandbyStatusRequest.getDefaultInstance()));
        return status.or(
                () ->
                        unlessUnknown(
                                        () ->
                                                oldest.getNodeInfo(
                                                        GetNodeInfoRequest.getDefaultInstance()))
                                .map(old -> StandbyStatusResponse.getDefaultInstance()));
    }

    /** Throws unless the cluster is a primary now. A status alone may be old without a leader. */
    void requirePrimary() {
        var read =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFrom(new byte[1]))
                        .setCountOnly(true)
                        .build();
        StandbyState state =
                call(
                        channel -> {
                            var unused =
                                    options().limited(KVGrpc.newBlockingStub(channel)).range(read);
                            return options()
                                    .limited(AdminGrpc.newBlockingStub(channel))
                                    .standbyStatus(StandbyStatusRequest.getDefaultInstance())
                                    .getState();
                        });
        if (state.getMode() != StandbyState.Mode.PRIMARY) {
            throw new ToolFailure(
                    "%s is a standby; the primary is %s".formatted(this, state.getPrimary()));
        }
    }

    private static <T> Optional<T> unlessUnknown(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The status that etcd has, too. */
    StatusResponse memberStatus() {
        return call(
                channel ->
                        options()
                                .limited(MaintenanceGrpc.newBlockingStub(channel))
                                .status(StatusRequest.getDefaultInstance()));
    }

    /**
     * Goes on with another member if the present one leads, because heavy reads stall etcd's
     * writes.
     */
    void avoidLeader() {
        StatusResponse member = memberStatus();
        if (endpoints.size() > 1 && member.getLeader() == member.getHeader().getMemberId()) {
            endpoint++;
            close();
        }
    }

    List<AlarmMember> alarm(AlarmRequest request) {
        return call(
                channel ->
                        options()
                                .limited(MaintenanceGrpc.newBlockingStub(channel))
                                .alarm(request)
                                .getAlarmsList());
    }

    List<AlarmMember> alarms() {
        return alarm(AlarmRequest.getDefaultInstance());
    }

    /** A change of the mode that takes effect only if the cluster still has this status. */
    static ChangeModeRequest.Builder change(Action action, StandbyStatusResponse expected) {
        return ChangeModeRequest.newBuilder()
                .setAction(action)
                .setExpectedEpoch(expected.getState().getEpoch());
    }

    StandbyStatusResponse changeMode(ChangeModeRequest.Builder change) {
        return call(
                channel ->
                        options()
                                .limited(AdminGrpc.newBlockingStub(channel))
                                .changeMode(change.build()));
    }

    @Override
    public String toString() {
        return endpoints.stream().map(Endpoint::toString).collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
