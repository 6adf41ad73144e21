package io.metastore.cli.etcdctl.cluster;

import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCodes;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.flags.Numbers;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Shows and changes the member list. */
public final class MemberCommands {
    private static final Flag PEER_URLS =
            Flag.text("peer-urls", "", "Peer URLs of the member, separated by commas.");

    private MemberCommands() {}

    public static Command command() {
        return Command.group(
                "member",
                "Shows and changes the member list.",
                Command.of("add", "<name>", "Adds a member.", MemberCommands::add)
                        .with(PEER_URLS, Flag.bool("learner", "Add the member as a learner."))
                        .examples("member add m4 --peer-urls http://10.0.0.4:2380 --learner"),
                Command.of("list", "", "Lists the members.", MemberCommands::list)
                        .with(
                                Flag.text(
                                        "consistency",
                                        "l",
                                        "l for a linearizable read, s for a serializable one.")),
                Command.of(
                        "promote",
                        "<memberID>",
                        "Makes a learner a voter.",
                        MemberCommands::promote),
                Command.of("remove", "<memberID>", "Removes a member.", MemberCommands::remove),
                Command.of(
                                "update",
                                "<memberID>",
                                "Changes the peer URLs of a member.",
                                MemberCommands::update)
                        .with(PEER_URLS));
    }

    private static int print(Invocation call, Function<MemberRequests, MembersAnswer> request) {
        var stub = call.client().stub(ClusterGrpc::newBlockingStub);
        call.print(request.apply(new MemberRequests(stub, true)));
        return ExitCodes.OK;
    }

    private static long id(Invocation call) {
        String word =
                call.arguments().words(count -> count == 1, "member ID is not provided").get(0);
        try {
            return Numbers.hexadecimal(word, "ParseUint");
        } catch (IllegalArgumentException wrong) {
            throw CommandFailure.arguments(
                    "bad member ID arg (%s), expecting ID in Hex".formatted(wrong.getMessage()));
        }
    }

    private static List<String> peerUrls(Invocation call) {
        String urls = call.arguments().text("peer-urls");
        if (urls.isEmpty()) {
            throw CommandFailure.arguments("member peer urls not provided");
        }
        return Arrays.asList(urls.split(",", -1));
    }

    private static int list(Invocation call) {
        boolean linearizable =
                switch (call.arguments().text("consistency")) {
                    case "l" -> true;
                    case "s" -> false;
                    default ->
                            throw new CommandFailure(
                                    ExitCodes.BAD_FEATURE,
                                    "unknown consistency flag \"%s\""
                                            .formatted(call.arguments().text("consistency")));
                };
        return print(call, members -> members.list(linearizable));
    }

    private static int add(Invocation call) {
        List<String> words = call.arguments().words();
        if (words.isEmpty()) {
            throw CommandFailure.arguments("member name not provided");
        }
        if (words.size() > 1) {
            throw CommandFailure.arguments(
                    words.stream()
                            .filter(word -> word.startsWith("http"))
                            .map(word -> ", did you mean --peer-urls=" + word)
                            .collect(Collectors.joining("", "too many arguments", "")));
        }
        List<String> urls = peerUrls(call);
        boolean learner = call.arguments().isOn("learner");
        return print(call, members -> members.add(words.get(0), urls, learner));
    }

    private static int promote(Invocation call) {
        long id = id(call);
        return print(call, members -> members.promote(id));
    }

    private static int remove(Invocation call) {
        long id = id(call);
        return print(call, members -> members.remove(id));
    }

    private static int update(Invocation call) {
        long id = id(call);
        List<String> urls = peerUrls(call);
        return print(call, members -> members.update(id, urls));
    }
}
