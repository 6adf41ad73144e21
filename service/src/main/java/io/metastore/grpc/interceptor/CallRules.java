package io.metastore.grpc.interceptor;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import grpc.reflection.v1alpha.Reflection;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.metastore.api.EtcdError;
import io.metastore.api.OwnHeaders;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.grpc.transport.GrpcRoute;
import io.metastore.message.VertxInternals;
import io.metastore.node.access.Callers;
import io.metastore.node.access.RequestRow;
import io.metastore.node.replication.LeaderPresence;
import io.metastore.node.runtime.StandbyException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What holds for every call, over gRPC and through the gateway. Any thread.
 *
 * <ol>
 *   <li>The version of the client's API must be valid UTF-8.
 *   <li>A call that requires a leader is rejected if there is none. If it may last for ever, it
 *       ends after {@value #CHECKS_WITHOUT_LEADER_MAX} election timeouts without one, so that a
 *       client on the wrong side of a partition switches to another member. Such a call is accepted
 *       while the next leader is expected: the watches of a dead leader arrive just then, and
 *       etcd's client gives up a watch that is rejected.
 *   <li>A standby rejects the calls that may last for ever and require a leader. When a primary
 *       becomes one, it ends all that may last for ever, so that their clients look for the
 *       primary.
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

    private final Supplier<LeaderPresence> leader;
    private final BooleanSupplier credentialsCount;
    private final CertificateUsers users;
    private final Supplier<StandbyState> standby;

    /** What ends a call that may last for ever, besides a stop. */
    private record Needs(boolean leader, boolean acceptsStandby) {}

    private final Map<CuttableCall<?, ?>, Needs> endless = new ConcurrentHashMap<>();

    private int checksWithoutLeader;

    /** Those of other tenants, which check and stop together with these. */
    private final Set<CallRules> others = ConcurrentHashMap.newKeySet();

    public CallRules(
            Supplier<LeaderPresence> leader,
            BooleanSupplier credentialsCount,
            CertificateUsers users,
            Supplier<StandbyState> standby) {
        this.standby = standby;
        this.leader = leader;
        this.credentialsCount = credentialsCount;
        this.users = users;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String version = headers.get(CLIENT_API_VERSION);
        if (version != null && !isText(version)) {
            return reject(call, EtcdError.INVALID_CLIENT_API_VERSION.toStatus());
        }
        boolean needsLeader = "true".equals(headers.get(HAS_LEADER));
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        RequestRow row = typeOf(method);
        RequestRow.Call kind = row.call();
        boolean isEndless =
                kind == RequestRow.Call.ENDLESS
                        || (kind == RequestRow.Call.FOLLOWS
                                && !method.getType().serverSendsOneMessage());
        // Before each stream, etcd's client signs in again, with the headers of that stream.
        boolean passesElection = isEndless || row == RequestRow.AUTHENTICATE;
        if (needsLeader && lacksLeader(passesElection)) {
            return reject(call, EtcdError.NO_LEADER.toStatus());
        }
        if (!isEndless) {
            return start(call, headers, next, kind);
        }
        if (needsLeader && isStandby()) {
            return reject(call, notPrimary());
        }
        var cuttable = new CuttableCall<>(call, VertxInternals.eventLoop(), endless::remove);
        endless.put(
                cuttable, new Needs(needsLeader, headers.containsKey(OwnHeaders.ACCEPT_STANDBY)));
        return cuttable.listen(start(cuttable, headers, next, kind));
    }

    private boolean lacksLeader(boolean passesElection) {
        return switch (leader.get()) {
            case KNOWN -> false;
            case EXPECTED -> !passesElection;
            case MISSING -> true;
        };
    }

    /** The row of a method's request. */
    public static RequestRow typeOf(MethodDescriptor<?, ?> method) {
        var requests = (MethodDescriptor.PrototypeMarshaller<?>) method.getRequestMarshaller();
        var request = (Message) Objects.requireNonNull(requests.getMessagePrototype());
        boolean reflects =
                request instanceof ServerReflectionRequest
                        || request instanceof Reflection.ServerReflectionRequest;
        return reflects ? RequestRow.SERVER_REFLECTION : RequestRow.of(request);
    }

    /**
     * While authentication is off, unary calls need no context, apart from those in which clients
     * take turns. A streaming call may still be open when that changes.
     */
    private <Q, A> ServerCall.Listener<Q> start(
            ServerCall<Q, A> call,
            Metadata headers,
            ServerCallHandler<Q, A> next,
            RequestRow.Call kind) {
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        if (method.getType().clientSendsOneMessage()
                && !headers.containsKey(OwnHeaders.ACCEPT_STANDBY)
                && method.getType().serverSendsOneMessage()
                && kind != RequestRow.Call.TURNS
                && !credentialsCount.getAsBoolean()) {
            return next.startCall(call, headers);
        }
        return Contexts.interceptCall(
                Presented.with(call, headers, users).context(), call, headers, next);
    }

    private static <Q> ServerCall.Listener<Q> reject(ServerCall<Q, ?> call, Status status) {
        call.close(status, new Metadata());
        return new ServerCall.Listener<>() {};
    }

    /** The transport decodes each byte of a header as one character. */
    private static boolean isText(String header) {
        return ByteString.copyFrom(header, StandardCharsets.ISO_8859_1).isValidUtf8();
    }

    /** Checks for a leader. Called once per election timeout by one thread. */
    public void checkLeader() {
        others.forEach(CallRules::checkLeader);
        checksWithoutLeader = leader.get() == LeaderPresence.KNOWN ? 0 : checksWithoutLeader + 1;
        if (isStandby()) {
            // A call may have begun during the demotion.
            cut(Needs::leader, notPrimary());
        } else if (checksWithoutLeader >= CHECKS_WITHOUT_LEADER_MAX) {
            cut(Needs::leader, EtcdError.NO_LEADER.toStatus());
        }
    }

    /** The rules for the calls of another tenant, until {@link #end}. */
    public CallRules ofTenant(Callers callers, CertificateUsers itsUsers) {
        var rules = new CallRules(leader, callers::wantOrigins, itsUsers, callers.gate()::standby);
        others.add(rules);
        return rules;
    }

    public void end(CallRules ofTenant) {
        others.remove(ofTenant);
        ofTenant.endEndless();
    }

    /** The cluster is no primary any more. */
    public void demoted() {
        cut(needs -> !needs.acceptsStandby(), notPrimary());
    }

    private boolean isStandby() {
        return standby.get().getMode() != Mode.PRIMARY;
    }

    private Status notPrimary() {
        return Status.UNAVAILABLE.withDescription(
                new StandbyException(standby.get().getPrimary()).getMessage());
    }

    private void cut(Predicate<Needs> which, Status status) {
        endless.forEach(
                (call, needs) -> {
                    if (which.test(needs)) {
                        call.cut(status);
                    }
                });
    }

    /**
     * Like {@link #endEndless}, and gRPC itself repeats a call that waits for its only response.
     */
    public void sendAway() {
        for (CuttableCall<?, ?> call : endless.keySet()) {
            boolean waits = call.getMethodDescriptor().getType().serverSendsOneMessage();
            call.cut(waits ? GrpcRoute.REFUSED : stopped(call));
        }
    }

    /** Ends the calls that may last for ever. Clients of etcd repeat them at another member. */
    public void endEndless() {
        others.forEach(CallRules::endEndless);
        endless.keySet().forEach(call -> call.cut(stopped(call)));
    }

    /** A client of etcd that renews a lease only once would pass the error on to its caller. */
    private static Status stopped(ServerCall<?, ?> call) {
        String keepAlive = LeaseGrpc.getLeaseKeepAliveMethod().getFullMethodName();
        return call.getMethodDescriptor().getFullMethodName().equals(keepAlive)
                ? GrpcRoute.REFUSED
                : EtcdError.STOPPED.toStatus();
    }
}
