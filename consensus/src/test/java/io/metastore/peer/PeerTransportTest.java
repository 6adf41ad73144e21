package io.metastore.peer;

import static io.metastore.peer.TestPeers.CLUSTER;
import static io.metastore.peer.TestPeers.ECHO;
import static io.metastore.peer.TestPeers.LARGE;
import static io.metastore.peer.TestPeers.ONE;
import static io.metastore.peer.TestPeers.OPEN;
import static io.metastore.peer.TestPeers.TWO;
import static io.metastore.peer.TestPeers.failure;
import static io.metastore.peer.TestPeers.get;
import static io.metastore.peer.TestPeers.send;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.StringValue;
import io.metastore.Eventually;
import io.metastore.Ports;
import io.metastore.peer.RequestFailure.Kind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real-time")
final class PeerTransportTest {
    private final InetSocketAddress address = TestPeers.at(Ports.next());
    private final PeerTransport one = TestPeers.transport(new PeerIdentity(CLUSTER, ONE), address);
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final List<RequestHandler.Answer> held = new CopyOnWriteArrayList<>();
    private PeerListener two;

    @BeforeEach
    void listen() throws IOException {
        two = TestPeers.listener(address, handlers());
    }

    @AfterEach
    void close() {
        one.close();
        two.close();
    }

    private RequestHandlers handlers() {
        return new RequestHandlers()
                .on(ECHO, this::echo)
                .on(OPEN, this::echo)
                .on(LARGE, (sender, request, answer) -> answer.send(request));
    }

    /** Answers at once, later, with an error or never, as the text says. */
    private void echo(long sender, StringValue request, RequestHandler.Answer answer) {
        String text = request.getValue();
        received.add(text);
        switch (text) {
            case "hold" -> held.add(answer);
            case "fail" -> answer.fail(7, "seven");
            case "throw" -> throw new IllegalStateException("thrown");
            default -> answer.send(StringValue.of(text + " from " + sender));
        }
    }

    @Test
    void requests_arrive_in_order_and_get_their_own_answers() {
        List<CompletableFuture<String>> answers = new ArrayList<>();
        List<String> texts = IntStream.range(0, 2_000).mapToObj(Integer::toString).toList();
        texts.forEach(text -> answers.add(send(one, ECHO, text)));

        for (int i = 0; i < texts.size(); i++) {
            assertThat(get(answers.get(i))).isEqualTo(texts.get(i) + " from 1");
        }
        assertThat(received).isEqualTo(texts);
    }

    @Test
    void an_answer_that_is_held_back_delays_no_other() {
        CompletableFuture<String> first = send(one, ECHO, "hold");
        get(send(one, ECHO, "second"));
        assertThat(first).isNotDone();

        held.get(0).send(StringValue.of("first"));
        assertThat(get(first)).isEqualTo("first");
    }

    @Test
    void failures_say_what_is_known_about_the_request() {
        RequestFailure own = failure(send(one, ECHO, "fail"));
        assertThat(own.kind()).isEqualTo(Kind.REJECTED);
        assertThat(own.code()).isEqualTo(7);
        assertThat(own).hasMessage("seven");
        assertThat(own.hadNoEffect()).isFalse();
        assertThat(failure(send(one, ECHO, "throw")).code())
                .isEqualTo(RequestFailure.HANDLER_FAILED);
        Eventually.until(
                "a request that was sent in time",
                () -> failure(send(one, ECHO, "hold", 100)).kind() == Kind.UNANSWERED);

        two.close();
        Eventually.until(
                "a request after the other end has noticed",
                () -> failure(send(one, ECHO, "gone")).hadNoEffect());
    }

    @Test
    void large_messages_pass_whole() {
        byte[] bytes = new byte[20 * 1024 * 1024];
        for (int i = 0; i < bytes.length; i += 1000) {
            bytes[i] = (byte) i;
        }
        BytesValue large = BytesValue.of(ByteString.copyFrom(bytes));
        List<CompletableFuture<BytesValue>> answers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            var answer = new CompletableFuture<BytesValue>();
            answers.add(answer);
            one.send(
                    TWO,
                    LARGE,
                    large,
                    TestPeers.SILENCE_MILLIS,
                    new AnswerReceiver<BytesValue>() {
                        @Override
                        public void answered(BytesValue value) {
                            answer.complete(value);
                        }

                        @Override
                        public void failed(RequestFailure failure) {
                            answer.completeExceptionally(failure);
                        }
                    });
        }
        answers.forEach(answer -> assertThat(get(answer).equals(large)).isTrue());
    }

    @Test
    void a_new_connection_is_made_when_the_member_is_back() throws IOException {
        get(send(one, ECHO, "before"));
        two.close();
        failure(send(one, ECHO, "without"));

        two = TestPeers.listener(address, handlers());
        assertThat(TestPeers.answer(one, "after")).isEqualTo("after from 1");
    }

    @Test
    void only_members_of_the_cluster_are_heard() {
        for (PeerIdentity other :
                List.of(
                        new PeerIdentity("another", ONE),
                        new PeerIdentity(CLUSTER, 3),
                        PeerIdentity.STRANGER)) {
            try (PeerTransport stranger = TestPeers.transport(other, address)) {
                assertThat(failure(send(stranger, ECHO, "let me in")).hadNoEffect()).isTrue();
            }
        }
        assertThat(received).isEmpty();
    }

    @Test
    void a_stranger_may_ask_what_is_open_to_all() {
        try (PeerTransport stranger = TestPeers.transport(PeerIdentity.STRANGER, address)) {
            assertThat(get(send(stranger, OPEN, "who are you"))).isEqualTo("who are you from 0");
        }
    }

    @Test
    void requests_fail_once_the_transport_is_closed() {
        CompletableFuture<String> unanswered = send(one, ECHO, "hold");
        get(send(one, ECHO, "x"));
        one.close();
        assertThat(failure(unanswered).kind()).isEqualTo(Kind.UNANSWERED);
        assertThat(failure(send(one, ECHO, "late")).kind()).isEqualTo(Kind.UNSENT);
    }
}
