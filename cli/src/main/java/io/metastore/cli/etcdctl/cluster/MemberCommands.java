package io.metastore.cli.etcdctl.cluster;

import io.metastore.api.etcdserverpb.ClusterGrpc;
import io.metastore.api.etcdserverpb.ClusterGrpc.ClusterBlockingStub;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberAddRequest;
import io.metastore.api.etcdserverpb.MemberAddResponse;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.MemberPromoteRequest;
import io.metastore.api.etcdserverpb.MemberRemoveRequest;
import io.metastore.api.etcdserverpb.MemberUpdateRequest;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.cli.etcdctl.command.Command;
import io.metastore.cli.etcdctl.command.Invocation;
import io.metastore.cli.etcdctl.flags.CommandFailure;
import io.metastore.cli.etcdctl.flags.ExitCodes;
import io.metastore.cli.etcdctl.flags.Flag;
import io.metastore.cli.etcdctl.flags.Numbers;
import java.util.Arrays;
import java.util.List;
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

    private static ClusterBlockingStub stub(Invocation call) {
        return call.client().stub(ClusterGrpc::newBlockingStub);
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

    private static String changed(long id, String how, ResponseHeader header) {
        return "Member %16x %s cluster %16x".formatted(id, how, header.getClusterId());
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
        var request = MemberListRequest.newBuilder().setLinearizable(linearizable).build();
        var response = stub(call).memberList(request);
        call.print(
                new MembersAnswer(response, response.getHeader(), response.getMembersList(), ""));
        return ExitCodes.OK;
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
        MemberAddRequest request =
                MemberAddRequest.newBuilder()
                        .addAllPeerURLs(peerUrls(call))
                        .setIsLearner(call.arguments().isOn("learner"))
                        .build();
        MemberAddResponse response = stub(call).memberAdd(request);
        String how = response.getMember().getIsLearner() ? "added as learner to" : "added to";
        String text = changed(response.getMember().getID(), how, response.getHeader());
        String settings = settings(words.get(0), response, call.arguments().text("peer-urls"));
        call.print(
                new MembersAnswer(
                        response,
                        response.getHeader(),
                        response.getMembersList(),
                        text + "\n\n" + settings));
        return ExitCodes.OK;
    }

    /** The environment variables for starting the new member. */
    private static String settings(String name, MemberAddResponse response, String peerUrls) {
        long added = response.getMember().getID();
        String cluster =
                response.getMembersList().stream()
                        .flatMap(
                                member ->
                                        member.getPeerURLsList().stream()
                                                .map(
                                                        url ->
                                                                nameOf(member, added, name)
                                                                        + "="
                                                                        + url))
                        .collect(Collectors.joining(","));
        return """
        ETCD_NAME="%s"
        ETCD_INITIAL_CLUSTER="%s"
        ETCD_INITIAL_ADVERTISE_PEER_URLS="%s"
        ETCD_INITIAL_CLUSTER_STATE="existing\""""
                .formatted(name, cluster, peerUrls);
    }

    private static String nameOf(Member member, long added, String name) {
        return member.getID() == added ? name : member.getName();
    }

    private static int promote(Invocation call) {
        long id = id(call);
        var response =
                stub(call).memberPromote(MemberPromoteRequest.newBuilder().setID(id).build());
        call.print(
                new MembersAnswer(
                        response,
                        response.getHeader(),
                        response.getMembersList(),
                        changed(id, "promoted in", response.getHeader())));
        return ExitCodes.OK;
    }

    private static int remove(Invocation call) {
        long id = id(call);
        var response = stub(call).memberRemove(MemberRemoveRequest.newBuilder().setID(id).build());
        call.print(
                new MembersAnswer(
                        response,
                        response.getHeader(),
                        response.getMembersList(),
                        changed(id, "removed from", response.getHeader())));
        return ExitCodes.OK;
    }

    private static int update(Invocation call) {
        long id = id(call);
        var request =
                MemberUpdateRequest.newBuilder().setID(id).addAllPeerURLs(peerUrls(call)).build();
        var response = stub(call).memberUpdate(request);
        call.print(
                new MembersAnswer(
                        response,
                        response.getHeader(),
                        response.getMembersList(),
                        changed(id, "updated in", response.getHeader())));
        return ExitCodes.OK;
    }
}
