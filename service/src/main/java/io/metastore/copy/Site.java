package io.metastore.copy;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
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
import io.metastore.text.ExplainedFailure;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster, through one of its members at a time. Methods that try all members throw an {@link
 * ExplainedFailure}. The others throw a {@link StatusRuntimeException}, which the caller passes to
 * {@link #failed}. Used by one thread.
 */
public final class Site implements AutoCloseable {
    /** As the start or the end of a range, it stands for all keys. */
    public static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    /** Only a member that has all acknowledged changes responds. */
    public static final RangeRequest CURRENT =
            RangeRequest.newBuilder().setKey(ALL).setCountOnly(true).build();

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

    private final Host host;
    private final Dialer dialer;
    private final int endpoints;
    private boolean acceptsStandby;
    private int user;
    private int endpoint;
    private Dialer.@Nullable Link link;

    public Site(Host host, Dialer dialer) {
        this.host = host;
        this.dialer = dialer;
        this.endpoints = dialer.endpoints().size();
    }

    public Host host() {
        return host;
    }

    public long timeoutMillis() {
        return dialer.timeoutMillis();
    }

    /** The same cluster for another thread. It begins with the present member and user. */
    public Site another() {
        var other = new Site(host, dialer);
        other.acceptsStandby = acceptsStandby;
        other.user = user;
        other.endpoint = endpoint;
        return other;
    }

    /** Like {@link #another}, and a standby answers like a primary. */
    public Site acceptingStandby() {
        Site other = another();
        other.acceptsStandby = true;
        return other;
    }

    /** How many members it knows. */
    public int size() {
        return endpoints;
    }

    /** The URL of the present member. */
    public String member() {
        return dialer.endpoints().get(endpoint);
    }

    private Dialer.Link link() {
        if (link == null) {
            link = dialer.connect(endpoint, user);
        }
        return link;
    }

    public Channel channel() {
        if (!acceptsStandby) {
            return link().channel();
        }
        var headers = new Metadata();
        headers.put(OwnHeaders.ACCEPT_STANDBY, "true");
        return ClientInterceptors.intercept(
                link().channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** A call to the present member, for {@link Responses}. */
    public <Q, A> ClientCall<Q, A> stream(MethodDescriptor<Q, A> method, int responseBytesMax) {
        return channel()
                .newCall(method, Responses.OPTIONS.withMaxInboundMessageSize(responseBytesMax));
    }

    /** Sends a request to the present member, without waiting. */
    public <Q, A> CompletableFuture<A> send(MethodDescriptor<Q, A> method, Q request) {
        return Responses.of(channel(), method, request);
    }

    public <A> A await(CompletableFuture<A> response, long millis) {
        if (!host.await(response, millis) && response.cancel(false)) {
            throw Status.DEADLINE_EXCEEDED.asRuntimeException();
        }
        return Host.result(response);
    }

    /** Sends a short request to the present member. */
    public <Q, A> A ask(MethodDescriptor<Q, A> method, Q request) {
        return await(send(method, request), timeoutMillis());
    }

    /** Sends a short request that may be repeated, to each member and as each user. */
    public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        return repeat(() -> ask(method, request));
    }

    /** Like {@link #call}, for several requests to the same member. */
    public <T> T repeat(Supplier<T> requests) {
        ExplainedFailure wrongPassword = null;
        for (int left = endpoints * (dialer.users() + 1); ; left--) {
            try {
                return requests.get();
            } catch (StatusRuntimeException e) {
                ExplainedFailure failure = failed(e);
                if (EtcdError.AUTH_FAILED.message().equals(e.getStatus().getDescription())) {
                    wrongPassword = failure;
                }
                if (left <= 1 || !isWorthRepeating(e.getStatus())) {
                    // That says more than the refusal of a client without a user.
                    throw wrongPassword != null && isWrongUser(e.getStatus())
                            ? wrongPassword
                            : failure;
                }
            }
        }
    }

    private static boolean isWorthRepeating(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE
                || status.getCode() == Status.Code.DEADLINE_EXCEEDED
                || isWrongUser(status)
                || EtcdError.NOT_SUPPORTED_FOR_LEARNER.message().equals(status.getDescription());
    }

    public static boolean isWrongUser(Status status) {
        return WRONG_USER.contains(String.valueOf(status.getDescription()));
    }

    /** Explains a failure. The next request goes to another member, or as another user. */
    public ExplainedFailure failed(StatusRuntimeException cause) {
        boolean denied =
                EtcdError.PERMISSION_DENIED.message().equals(cause.getStatus().getDescription());
        String reason = link().explain(cause) + (denied ? "; the user needs the role root" : "");
        close();
        boolean wrongUser = isWrongUser(cause.getStatus());
        user = wrongUser ? (user + 1) % dialer.users() : user;
        // A member that lags may not know the right user yet.
        if (!wrongUser || user == 0) {
            endpoint = (endpoint + 1) % endpoints;
        }
        return new ExplainedFailure(reason, cause);
    }

    /**
     * Goes on with a member that does not lead, if one responds. Heavy reads stall etcd's writes.
     */
    public void avoidLeader() {
        for (int left = endpoints; left > 0 && endpoints > 1; left--) {
            try {
                StatusResponse member =
                        ask(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
                if (member.getLeader() != 0
                        && member.getLeader() != member.getHeader().getMemberId()
                        && !member.getIsLearner()) {
                    return;
                }
            } catch (StatusRuntimeException unusable) {
                // After a whole round, the first member is used all the same.
            }
            close();
            endpoint = (endpoint + 1) % endpoints;
        }
    }

    /** The status of a MetaStore cluster that can be a standby. */
    public StandbyStatusResponse status() {
        StandbyStatusResponse status = statusUnlessEtcd();
        if (status == null) {
            throw new ExplainedFailure(
                    this + " is etcd or an old MetaStore, which cannot be a standby");
        }
        if (status.getImportBytesMax() == 0) {
            throw new ExplainedFailure(this + ": " + EtcdError.LEVEL_TOO_LOW.message());
        }
        return status;
    }

    /** Null for etcd. A MetaStore from before standbys is a primary whose level is too low. */
    public @Nullable StandbyStatusResponse statusUnlessEtcd() {
        return repeat(this::askStatus).orElse(null);
    }

    /** For etcd, that of a primary. */
    public StandbyState state() {
        return repeat(this::askStatus)
                .orElse(StandbyStatusResponse.getDefaultInstance())
                .getState();
    }

    /** Asks the present member. */
    public boolean isEtcd() {
        return askStatus().isEmpty();
    }

    private Optional<StandbyStatusResponse> askStatus() {
        // The oldest versions have no other service of their own.
        return askIfKnown(
                        AdminGrpc.getStandbyStatusMethod(),
                        StandbyStatusRequest.getDefaultInstance())
                .or(
                        () ->
                                askIfKnown(
                                                RaftKVServiceGrpc.getGetNodeInfoMethod(),
                                                GetNodeInfoRequest.getDefaultInstance())
                                        .map(old -> StandbyStatusResponse.getDefaultInstance()));
    }

    private <Q, A> Optional<A> askIfKnown(MethodDescriptor<Q, A> method, Q request) {
        try {
            return Optional.of(ask(method, request));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Throws unless the cluster is a primary now. A status alone may be old without a leader. */
    public void requirePrimary() {
        StandbyState state =
                repeat(
                        () -> {
                            var unused = ask(KVGrpc.getRangeMethod(), CURRENT);
                            return askStatus()
                                    .orElse(StandbyStatusResponse.getDefaultInstance())
                                    .getState();
                        });
        if (state.getMode() != StandbyState.Mode.PRIMARY) {
            throw new ExplainedFailure(
                    "%s is a standby; the primary is %s".formatted(this, state.getPrimary()));
        }
    }

    /** The status that etcd has, too. */
    public StatusResponse memberStatus() {
        return call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
    }

    public List<AlarmMember> alarm(AlarmRequest request) {
        return call(MaintenanceGrpc.getAlarmMethod(), request).getAlarmsList();
    }

    public List<AlarmMember> alarms() {
        return alarm(AlarmRequest.getDefaultInstance());
    }

    /** A change of the mode that takes effect only if the cluster still has this status. */
    public static ChangeModeRequest.Builder change(Action action, StandbyStatusResponse expected) {
        return ChangeModeRequest.newBuilder()
                .setAction(action)
                .setExpectedEpoch(expected.getState().getEpoch());
    }

    public StandbyStatusResponse changeMode(ChangeModeRequest.Builder change) {
        return call(AdminGrpc.getChangeModeMethod(), change.build());
    }

    @Override
    public String toString() {
        return String.join(",", dialer.endpoints());
    }

    @Override
    public void close() {
        if (link != null) {
            link.close();
            link = null;
        }
    }
}
