package io.metastore.cli.tool.cluster;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.MemberWithoutUrl;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.connection.ClusterConnection;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The members that a command queries, one after the other. */
final class EndpointOptions {
    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = "--cluster",
            description = "Query every member of the cluster, not only --endpoints.")
    private boolean cluster;

    /**
     * The response of a member or its error.
     *
     * @param endpoint its URL, or what else is known of it
     * @param answer empty if the request failed
     * @param failure the error message in that case
     */
    record Answer<T>(String endpoint, Optional<T> answer, String failure) {}

    /** Queries each member in turn. Continues after failures. */
    <T> List<Answer<T>> ask(Function<Channel, T> question) {
        if (!cluster) {
            return ask(connection.endpoints(), question);
        }
        List<Member> members = members();
        List<Answer<T>> answers = ask(endpoints(members), question);
        for (MemberWithoutUrl member : MemberWithoutUrl.among(members)) {
            answers.add(new Answer<>(member.label(), Optional.empty(), member.message()));
        }
        return answers;
    }

    private <T> List<Answer<T>> ask(List<Endpoint> endpoints, Function<Channel, T> question) {
        List<Answer<T>> answers = new ArrayList<>();
        for (Endpoint endpoint : endpoints) {
            try (Connection member = connection.connect(endpoint)) {
                answers.add(answer(endpoint, member, question));
            }
        }
        return answers;
    }

    private static <T> Answer<T> answer(
            Endpoint endpoint, Connection member, Function<Channel, T> question) {
        try {
            return new Answer<>(
                    endpoint.toString(), Optional.of(question.apply(member.channel())), "");
        } catch (StatusRuntimeException e) {
            return new Answer<>(
                    endpoint.toString(), Optional.empty(), member.failure(e).getMessage());
        } catch (ToolFailure e) {
            return new Answer<>(endpoint.toString(), Optional.empty(), e.getMessage());
        }
    }

    /** Applies the timeout for a request to a stub. */
    <S extends AbstractStub<S>> S limited(S stub) {
        return connection.limited(stub);
    }

    /** Does not need a majority, so that the members that still run can be queried. */
    private List<Member> members() {
        try (ClusterConnection members = ClusterConnection.open(connection)) {
            return members.call(stub -> stub.memberList(MemberListRequest.getDefaultInstance()))
                    .getMembersList();
        }
    }

    private static List<Endpoint> endpoints(List<Member> members) {
        return members.stream()
                .map(Member::getClientURLsList)
                .filter(urls -> !urls.isEmpty())
                .map(urls -> Endpoint.parse(urls.get(0)))
                .toList();
    }
}
