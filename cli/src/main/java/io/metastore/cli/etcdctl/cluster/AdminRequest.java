package io.metastore.cli.etcdctl.cluster;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.admin.AdminGrpc.AdminBlockingStub;
import io.metastore.cli.command.Client;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.command.RpcErrors;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.text.ExplainedFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A request to {@code metastore.v1.Admin}. During an upgrade, only some members have that service,
 * so the request goes to the other endpoints and members until one serves it. Sent once.
 */
public final class AdminRequest<T> {
    private static final String OLD = "runs a program of level 0";
    private static final String START =
            "To start an upgrade, restart the members with the new program, one after another.";

    private final Invocation call;
    private final Function<AdminBlockingStub, T> request;
    private final boolean aboutLevels;
    private final List<String> oldEndpoints = new ArrayList<>();
    private final List<String> reasons = new ArrayList<>();

    AdminRequest(Invocation call, Function<AdminBlockingStub, T> request) {
        this(call, request, true);
    }

    private AdminRequest(
            Invocation call, Function<AdminBlockingStub, T> request, boolean aboutLevels) {
        this.call = call;
        this.request = request;
        this.aboutLevels = aboutLevels;
    }

    /** Sends a request that some programs with the service do not know either. */
    public static <T> T sendNew(Invocation call, Function<AdminBlockingStub, T> request) {
        return new AdminRequest<>(call, request, false).send();
    }

    T send() {
        try {
            return request.apply(call.client().stub(AdminGrpc::newBlockingStub));
        } catch (StatusRuntimeException e) {
            requireOtherMayServe(e);
        }
        long clusterId = clusterId(call.client());
        for (String endpoint : candidates()) {
            Optional<T> response = attempt(endpoint, clusterId);
            if (response.isPresent()) {
                return response.get();
            }
        }
        throw new CommandFailure(whyNobodyServes());
    }

    /** Whoever uses TLS does not want the password to go to a member without it. */
    private List<String> candidates() {
        List<String> given = call.endpoints();
        boolean tls = given.stream().allMatch(AdminRequest::usesTls);
        Stream<String> all = Stream.concat(given.stream(), call.allEndpoints().stream());
        return all.filter(endpoint -> !tls || usesTls(endpoint)).distinct().toList();
    }

    private static boolean usesTls(String endpoint) {
        return endpoint.startsWith("https:") || endpoint.startsWith("unixs:");
    }

    private Optional<T> attempt(String endpoint, long clusterId) {
        Optional<Client> connected = connect(endpoint, clusterId);
        if (connected.isEmpty()) {
            return Optional.empty();
        }
        try (Client member = connected.get()) {
            return Optional.of(request.apply(member.stub(AdminGrpc::newBlockingStub)));
        } catch (StatusRuntimeException e) {
            requireOtherMayServe(e);
            if (isOld(e) && aboutLevels) {
                oldEndpoints.add(endpoint);
            }
            String old = aboutLevels ? OLD : "runs etcd or an older program";
            reasons.add(endpoint + " " + (isOld(e) ? old : "is a learner"));
            return Optional.empty();
        }
    }

    /** A member may advertise a URL such as localhost, where another cluster runs here. */
    private Optional<Client> connect(String endpoint, long clusterId) {
        Client member = null;
        try {
            member = call.connectTo(endpoint);
            if (clusterId(member) == clusterId) {
                return Optional.of(member);
            }
            reasons.add(endpoint + " belongs to another cluster");
        } catch (StatusRuntimeException e) {
            reasons.add("%s does not respond (%s)".formatted(endpoint, RpcErrors.message(e)));
        } catch (ExplainedFailure e) {
            reasons.add("%s cannot be used (%s)".formatted(endpoint, e.getMessage()));
        }
        if (member != null) {
            member.close();
        }
        return Optional.empty();
    }

    private static long clusterId(Client member) {
        return member.status().getHeader().getClusterId();
    }

    /** Throws the failure, unless it is one of this member alone. */
    private static void requireOtherMayServe(StatusRuntimeException failure) {
        String description = String.valueOf(failure.getStatus().getDescription());
        if (isOld(failure) || description.equals(EtcdError.NOT_SUPPORTED_FOR_LEARNER.message())) {
            return;
        }
        if (failure.getStatus().getCode() == Status.Code.FAILED_PRECONDITION) {
            throw new CommandFailure(description);
        }
        if (description.equals(EtcdError.PERMISSION_DENIED.message())) {
            throw new CommandFailure(
                    description + "\nThis command needs a user with the role root.");
        }
        throw failure;
    }

    private static boolean isOld(StatusRuntimeException failure) {
        return failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED;
    }

    private String whyNobodyServes() {
        Optional<String> metrics = oldEndpoints.stream().findFirst().flatMap(this::metrics);
        // Over gRPC, a program of level 0 is just like etcd.
        if (metrics.filter(text -> !text.contains("metastore_")).isPresent()) {
            return oldEndpoints.get(0)
                    + " is a member of etcd, which has no levels. This command is for clusters of"
                    + " MetaStore.";
        }
        String members = "\n  " + String.join("\n  ", reasons) + "\n";
        if (oldEndpoints.size() < reasons.size()) {
            return "no member that was reached can serve this command:"
                    + members
                    + "Use --endpoints to name a voting member that runs the new program.";
        }
        return "no member runs a program with levels, so the cluster is at level 0:"
                + members
                + START
                + (metrics.isEmpty() ? " If these are members of etcd, they have no levels." : "");
    }

    private Optional<String> metrics(String endpoint) {
        try {
            return Optional.of(call.page(endpoint, "/metrics"))
                    .filter(text -> text.contains("etcd_server_version"));
        } catch (IOException noPage) {
            return Optional.empty();
        }
    }
}
