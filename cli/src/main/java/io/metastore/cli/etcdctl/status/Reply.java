package io.metastore.cli.etcdctl.status;

import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.admin.AdminGrpc;
import io.metastore.api.admin.ClusterFacts;
import io.metastore.api.admin.ClusterFactsRequest;
import io.metastore.api.admin.VersionRequest;
import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.MemberListResponse;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.cli.command.Client;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.command.Remedy;
import io.metastore.cli.command.RpcErrors;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.text.ExplainedFailure;
import java.util.Optional;
import java.util.function.Supplier;

/** What has come of asking one endpoint for its facts. */
sealed interface Reply {
    String url();

    /**
     * The facts of a member.
     *
     * @param ofAllMembers whether the member knows how the others are
     */
    record Told(String url, ClusterFacts facts, boolean ofAllMembers) implements Reply {}

    /**
     * An endpoint without facts.
     *
     * @param runs whether it is a member that has said why it does not serve
     */
    record Failed(String url, String reason, boolean runs) implements Reply {
        Failed(String url, String reason) {
            this(url, reason, false);
        }
    }

    /** It does not wait for a member that refuses connections. Blocks. Any thread. */
    static Reply ask(Invocation call, String url) {
        try (Client client = call.connectTo(url)) {
            var patient = client.stub(AdminGrpc::newBlockingStub);
            return ask(call, url, patient.getChannel(), patient.getCallOptions().getDeadline());
        } catch (StatusRuntimeException e) {
            String said = String.valueOf(e.getStatus().getDescription());
            if (e.getStatus().getCode() == Status.Code.UNAVAILABLE
                    && said.startsWith(Connection.NOT_SERVING)) {
                return new Failed(url, said.substring(Connection.NOT_SERVING.length()), true);
            }
            // Remedy would take the cause for the failed request.
            var request = e.getStatus().withCause(null).asRuntimeException();
            return failed(call, url, RpcErrors.message(e), request);
        } catch (ExplainedFailure e) {
            return failed(call, url, String.valueOf(e.getMessage()), e);
        }
    }

    private static Told ask(Invocation call, String url, Channel channel, Deadline deadline) {
        var admin = AdminGrpc.newBlockingStub(channel).withDeadline(deadline);
        Optional<ClusterFacts> own =
                ifKnown(() -> admin.facts(ClusterFactsRequest.getDefaultInstance()));
        if (own.isPresent()) {
            return new Told(url, own.get(), true);
        }
        boolean etcd = ifKnown(() -> admin.version(VersionRequest.getDefaultInstance())).isEmpty();
        var status =
                MaintenanceGrpc.newBlockingStub(channel)
                        .withDeadline(deadline)
                        .status(StatusRequest.getDefaultInstance());
        var cluster = ClusterGrpc.newBlockingStub(channel).withDeadline(deadline);
        // A learner of etcd refuses to list the members.
        var members =
                status.getIsLearner()
                        ? MemberListResponse.getDefaultInstance()
                        : cluster.memberList(MemberListRequest.getDefaultInstance());
        long quota = EtcdStatus.quotaBytes(call, url, status);
        return new Told(
                url, EtcdStatus.facts(status, members.getMembersList(), quota, etcd), false);
    }

    private static <T> Optional<T> ifKnown(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static Failed failed(
            Invocation call, String url, String reason, RuntimeException failure) {
        Optional<String> remedy = Remedy.of(failure, call.arguments().with("endpoints", url));
        // One that names the URL has found out more than the failed request knows.
        return new Failed(
                url,
                remedy.map(text -> text.contains(url) ? text : reason + ". " + text)
                        .orElse(reason));
    }
}
