package io.metastore.grpc.interceptor;

import com.google.protobuf.ByteString;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.v3electionpb.ElectionGrpc;
import io.metastore.api.v3lockpb.LockGrpc;
import io.metastore.message.VertxInternals;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * What holds for every call, over gRPC and through the gateway. Any thread.
 *
 * <ol>
 *   <li>The version of the client's API must be valid UTF-8.
 *   <li>A call that requires a leader is rejected if there is none. If it may last for ever, it
 *       ends after {@value #CHECKS_WITHOUT_LEADER_MAX} election timeouts without one, so that a
 *       client on the wrong side of a partition switches to another member.
 *   <li>A member that stops ends the calls that may last for ever. It waits for all others.
 *   <li>The context of a call has what its client {@link Presented}.
 * </ol>
 */
public final class CallRules implements ServerInterceptor {
    public static final int CHECKS_WITHOUT_LEADER_MAX = 3;

    private static final Metadata.Key<String> CLIENT_API_VERSION =
            Metadata.Key.of("client-api-version", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    /** Calls that wait for other clients, although their own sends one message. */
    private static final Set<String> WAITING =
            Set.of(
                    LockGrpc.getLockMethod().getFullMethodName(),
                    ElectionGrpc.getCampaignMethod().getFullMethodName(),
                    ElectionGrpc.getObserveMethod().getFullMethodName());

    /** Streams that end by themselves. */
    private static final Set<String> FINITE =
            Set.of(
                    KVGrpc.getRangeStreamMethod().getFullMethodName(),
                    MaintenanceGrpc.getSnapshotMethod().getFullMethodName());

    /** Writes of one client can be so many or so large that others would wait for them. */
    private static final Set<String> WRITES =
            Set.of(
                    KVGrpc.getPutMethod().getFullMethodName(),
                    KVGrpc.getDeleteRangeMethod().getFullMethodName(),
                    KVGrpc.getTxnMethod().getFullMethodName(),
                    LeaseGrpc.getLeaseGrantMethod().getFullMethodName());

    private final BooleanSupplier leaderKnown;
    private final BooleanSupplier credentialsCount;
    private final CertificateUsers users;

    /** The calls that may last for ever, and whether each ends without a leader. */
    private final Map<CuttableCall<?, ?>, Boolean> endless = new ConcurrentHashMap<>();

    private int checksWithoutLeader;

    public CallRules(
            BooleanSupplier leaderKnown, BooleanSupplier credentialsCount, CertificateUsers users) {
        this.leaderKnown = leaderKnown;
        this.credentialsCount = credentialsCount;
        this.users = users;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String version = headers.get(CLIENT_API_VERSION);
        if (version != null && !isText(version)) {
            return reject(call, EtcdError.INVALID_CLIENT_API_VERSION);
        }
        boolean needsLeader = "true".equals(headers.get(HAS_LEADER));
        if (needsLeader && !leaderKnown.getAsBoolean()) {
            return reject(call, EtcdError.NO_LEADER);
        }
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        String name = method.getFullMethodName();
        boolean waits = WAITING.contains(name) || !method.getType().clientSendsOneMessage();
        if (!waits
                && (method.getType() == MethodDescriptor.MethodType.UNARY
                        || FINITE.contains(name))) {
            return start(call, headers, next);
        }
        var cuttable = new CuttableCall<>(call, VertxInternals.eventLoop(), endless::remove);
        endless.put(cuttable, needsLeader && waits);
        return cuttable.listen(start(cuttable, headers, next));
    }

    /**
     * While authentication is off, calls with one request need no context, apart from those for
     * whose clients the log has a queue. A streaming call may still be open when that changes.
     */
    private <Q, A> ServerCall.Listener<Q> start(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        if (method.getType().clientSendsOneMessage()
                && !WRITES.contains(method.getFullMethodName())
                && !credentialsCount.getAsBoolean()) {
            return next.startCall(call, headers);
        }
        return Contexts.interceptCall(
                Presented.with(call, headers, users).context(), call, headers, next);
    }

    private static <Q> ServerCall.Listener<Q> reject(ServerCall<Q, ?> call, EtcdError error) {
        call.close(error.toStatus(), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    /** The transport decodes each byte of a header as one character. */
    private static boolean isText(String header) {
        return ByteString.copyFrom(header, StandardCharsets.ISO_8859_1).isValidUtf8();
    }

    /** Checks for a leader. Called once per election timeout by one thread. */
    public void checkLeader() {
        checksWithoutLeader = leaderKnown.getAsBoolean() ? 0 : checksWithoutLeader + 1;
        if (checksWithoutLeader >= CHECKS_WITHOUT_LEADER_MAX) {
            endless.forEach(
                    (call, needsLeader) -> {
                        if (needsLeader) {
                            call.cut(EtcdError.NO_LEADER.toStatus());
                        }
                    });
        }
    }

    /** Ends the calls that may last for ever. Clients of etcd repeat them at another member. */
    public void endEndless() {
        endless.keySet().forEach(call -> call.cut(EtcdError.STOPPED.toStatus()));
    }
}
