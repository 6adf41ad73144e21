package io.metastore.rest.twins;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.LeaseLeasesRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.node.Node;
import io.metastore.node.SoloMember;
import io.metastore.node.access.Caller;
import io.metastore.node.auth.AuthService;
import io.metastore.node.auth.NamedPageRequest;
import io.metastore.node.runtime.Failures;
import io.metastore.rest.RestFixture;
import io.metastore.rest.problem.EtcdProblems;
import io.metastore.rest.routing.Route;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Two members that have seen the same. One gets its calls over HTTP, the other as gRPC hands them
 * to the node.
 */
final class Twins implements AutoCloseable {
    static final Caller CALLER = Caller.ofMember(Runnable::run);

    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private final RestFixture rest;
    private final SoloMember member = new SoloMember();
    private final Set<String> called = new TreeSet<>();

    Twins(RestFixture rest) throws Exception {
        this.rest = rest;
    }

    /** What gRPC answers, in the words that the test compares. */
    interface Twin {
        String answer() throws Exception;
    }

    RestFixture rest() {
        return rest;
    }

    /** The member that gets calls of gRPC. */
    Node grpc() {
        return member.node();
    }

    /** The routes that have been called, such as {@code GET /kv/{key}}. */
    Set<String> called() {
        return called;
    }

    /**
     * Makes a call and its twin, and compares what they answer and leave.
     *
     * @param body JSON with single quotes below {@code /api}, otherwise as it is sent
     * @param found where the answer over HTTP has what gRPC answers; a JSON pointer, or nothing for
     *     the whole answer
     */
    void same(String method, String path, String body, String found, Twin call) throws Exception {
        HttpResponse<String> response =
                path.startsWith("/api")
                        ? rest.json(method, path, body.replace('\'', '"'))
                        : rest.send(method, path, body);
        String answer =
                found.isEmpty() ? response.body() : text(RestFixture.json(response).at(found));
        compare(method, path, answer, call);
    }

    /** The same for a call that has been made. */
    void compare(String method, String path, String answer, Twin call) throws Exception {
        called.add(route(method, path));
        String what = method + " " + path;
        assertThat(answer).as(what).isEqualTo(expected(call));
        assertThat(state(rest.node())).as("after " + what).isEqualTo(state(grpc()));
    }

    private static String expected(Twin call) throws Exception {
        try {
            return call.answer();
        } catch (CompletionException | EtcdException e) {
            EtcdError error = ((EtcdException) Failures.cause(e)).error();
            return EtcdProblems.of(error).code().name();
        }
    }

    private String route(String method, String path) {
        String plain = path.replaceFirst("\\?.*", "");
        return rest.routes().stream()
                .filter(route -> route.method().name().equals(method))
                .filter(route -> plain.matches(pattern(route)))
                .map(Twins::name)
                .findFirst()
                .orElseThrow();
    }

    /** Keys may contain slashes, other variables may not. */
    private static String pattern(Route route) {
        return route.template().replace("{key}", ".*").replaceAll("\\{[a-z]+}", "[^/]+");
    }

    static String name(Route route) {
        return route.method().name() + " " + route.template();
    }

    private static String text(JsonNode found) {
        return found.isArray() ? String.join(" ", found.findValuesAsText("key")) : found.asText();
    }

    /** All keys, the revision, the ids of all leases, and all users and roles. */
    private static List<Object> state(Node node) throws EtcdException {
        var everything = RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build();
        var range = join(node.tenant().kv().range(everything, CALLER));
        List<Object> state = new ArrayList<>(range.getKvsList());
        state.add(range.getHeader().getRevision());
        var leases = LeaseLeasesRequest.getDefaultInstance();
        state.addAll(join(node.tenant().leases().leases(leases, CALLER)).getLeasesList());
        AuthService access = node.tenant().authentication().service();
        var names = new NamedPageRequest("", "", 1_000);
        state.addAll(join(access.userPage(names, "", CALLER)).items());
        state.addAll(join(access.rolePage(names, CALLER)).items());
        return state;
    }

    static <T> T join(CompletionStage<T> answer) {
        return answer.toCompletableFuture().join();
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    @Override
    public void close() {
        member.close();
    }
}
