package io.metastore.cli.etcdctl.cluster;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.Terminal;
import io.metastore.cli.output.GoJson;
import io.metastore.cli.output.Output;
import io.metastore.cli.output.TextAnswer;
import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.MemberWithoutUrl;
import io.metastore.cli.tool.TextTable;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.connection.ClusterConnection;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.text.ControlCharacters;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One call of {@code metastore member} or {@code metastore endpoint}. Unlike etcdctl, they do not
 * wait for a connection, and explain why a request has failed.
 */
final class ToolCall {
    private final ToolContext context;
    private final ConnectionOptions connection;
    private final Output output;
    private final Arguments arguments;

    ToolCall(Invocation call) {
        context = call.context();
        arguments = call.arguments();
        connection = ConnectionOptions.of(arguments);
        output = call.output();
    }

    ToolContext context() {
        return context;
    }

    Terminal terminal() {
        return context.terminal();
    }

    ConnectionOptions connection() {
        return connection;
    }

    /** Sends a request to any member. */
    MembersAnswer send(Function<MemberRequests, MembersAnswer> request) {
        try (ClusterConnection cluster = ClusterConnection.open(connection)) {
            return cluster.call(stub -> request.apply(new MemberRequests(stub, false)));
        }
    }

    /**
     * Asks members in turn, and continues after failures. To find all of them needs no majority.
     *
     * @param question gets the endpoint and its channel
     * @param failed gets the endpoint, or what else is known of the member, and the reason
     */
    void askEach(BiConsumer<String, Channel> question, BiConsumer<String, String> failed) {
        boolean cluster = arguments.isOn(Members.CLUSTER.name());
        List<Member> members = cluster ? send(all -> all.list(false)).members() : List.of();
        ask(cluster ? endpoints(members) : connection.endpoints(), question, failed);
        MemberWithoutUrl.among(members).forEach(one -> failed.accept(one.label(), one.message()));
    }

    /**
     * With {@code --cluster}, asks those of several given endpoints that respond. The member list
     * comes from one of them, and may lack the others.
     */
    void askGivenToo(Consumer<Channel> question) {
        if (arguments.isOn(Members.CLUSTER.name()) && connection.endpoints().size() > 1) {
            ask(
                    connection.endpoints(),
                    (endpoint, channel) -> question.accept(channel),
                    (endpoint, reason) -> {});
        }
    }

    private void ask(
            List<Endpoint> endpoints,
            BiConsumer<String, Channel> question,
            BiConsumer<String, String> failed) {
        for (Endpoint endpoint : endpoints) {
            try (Connection member = connection.connect(endpoint)) {
                try {
                    question.accept(endpoint.toString(), member.channel());
                } catch (StatusRuntimeException e) {
                    failed.accept(
                            endpoint.toString(), String.valueOf(member.failure(e).getMessage()));
                }
            }
        }
    }

    private static List<Endpoint> endpoints(List<Member> members) {
        return members.stream()
                .filter(member -> member.getClientURLsCount() > 0)
                .map(member -> Endpoint.reachable(member, members))
                .toList();
    }

    /** Applies the timeout for a request to a stub. */
    <S extends AbstractStub<S>> S limited(S stub) {
        return connection.limited(stub);
    }

    boolean isSimple() {
        return output.isSimple();
    }

    /**
     * @param rows the headings, followed by the rows
     * @param json creates a value for {@link GoJson}, which takes a while for the first message
     */
    void print(List<List<String>> rows, Supplier<Object> json) {
        output.print(
                new TextAnswer(
                        () ->
                                rows.stream()
                                        .skip(1)
                                        .map(ToolCall::line)
                                        .collect(Collectors.joining()),
                        () -> TextTable.of(rows, false),
                        () -> GoJson.plainLine(json.get())));
    }

    private static String line(List<String> cells) {
        return ControlCharacters.escaped(String.join(", ", cells)) + "\n";
    }
}
