package io.metastore.node.browse;

import static io.metastore.node.browse.StateFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.node.access.Caller;
import io.metastore.node.browse.FindRequest.Where;
import io.metastore.query.Query;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

final class BrowseServiceTest {
    private static final Caller ALICE = BrowseFixture.user("alice");

    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final BrowseFixture member = new BrowseFixture(Runnable::run);

    @Test
    void changes_of_a_prefix_come_in_order_and_with_deletions() {
        member.put(bytes("a/1"), bytes("x"));
        member.put(bytes("b/1"), bytes("x"));
        member.delete(bytes("a/1"));

        Changes changes =
                member.await(
                        member.service.changesOf(
                                new ChangesRequest(bytes("a/"), 1, 0, true, false), ALICE));

        assertThat(changes.changes())
                .extracting(KeyChange::type, change -> change.version().getModRevision())
                .containsExactly(tuple(EventType.PUT, 2L), tuple(EventType.DELETE, 4L));
        assertThat(changes.next()).isZero();
    }

    @Test
    void a_text_is_found_in_keys_and_values_step_by_step() {
        member.put(bytes("a/needle"), bytes("1"));
        member.put(bytes("b"), bytes("has a needle inside"));
        member.put(bytes("c"), bytes("needl"));

        assertThat(find(Where.KEY)).containsExactly("a/needle");
        assertThat(find(Where.VALUE)).containsExactly("b");
        assertThat(find(Where.BOTH)).containsExactly("a/needle", "b");
    }

    private List<String> find(Where in) {
        List<String> keys = new ArrayList<>();
        ByteString from = ByteString.EMPTY;
        while (from != null) {
            Found found = member.await(member.service.find(search(in, from), ALICE));
            found.hits().forEach(hit -> keys.add(hit.version().getKey().toStringUtf8()));
            from = found.next();
        }
        return keys;
    }

    private static FindRequest search(Where in, ByteString from) {
        return new FindRequest(
                ByteString.EMPTY, bytes("needle"), in, from, 1, new ReadPoint(0, true), Query.NONE);
    }

    @Test
    void a_user_runs_one_search_at_a_time() {
        BrowseFixture busy = new BrowseFixture(waiting::add);
        FindRequest request = search(Where.KEY, ByteString.EMPTY);
        CompletionStage<Found> first = busy.service.find(request, ALICE);

        assertThatThrownBy(busy.service.find(request, ALICE).toCompletableFuture()::join)
                .hasMessageContaining(EtcdError.TOO_MANY_REQUESTS.message());
        assertThat(busy.service.find(request, BrowseFixture.user("bob"))).isNotCompleted();
        waiting.removeFirst().run();
        assertThat(first).isCompleted();
        assertThat(busy.service.find(request, ALICE)).isNotCompleted();
    }

    @Test
    void too_many_requests_are_refused() {
        BrowseFixture full =
                new BrowseFixture(
                        task -> {
                            throw new RejectedExecutionException();
                        });
        CompletionStage<Found> search =
                full.service.find(search(Where.KEY, ByteString.EMPTY), ALICE);

        assertThat(search)
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining(EtcdError.TOO_MANY_REQUESTS.message());
    }

    @Test
    void keys_are_counted_up_to_a_limit() {
        member.put(bytes("a/1"), bytes("x"));
        member.put(bytes("a/2"), bytes("x"));
        member.put(bytes("b"), bytes("x"));
        CountRequest request = new CountRequest(bytes("a/"), bytes("a0"), ReadPoint.NEWEST);

        assertThat(member.await(member.service.count(request, ALICE)))
                .isEqualTo(new KeyCount(2, false));
    }
}
