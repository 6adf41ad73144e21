package io.metastore.raft.jraft.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.google.protobuf.Message;
import io.metastore.peer.PeerAnswers;
import io.metastore.peer.PeerIdentity;
import io.metastore.peer.PeerLevels;
import io.metastore.peer.PeerSettings;
import io.metastore.peer.PeerTraffic;
import io.metastore.peer.PeerTransport;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.ReadMode;
import io.metastore.raft.jraft.storage.LibrarySettings;
import io.metastore.raft.jraft.storage.Lineages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LibraryCallbackTest {
    private static final Message ENTRIES;

    static {
        LibrarySettings.apply();
        ENTRIES = AppendEntriesRequest.newBuilder().setTerm(5).buildPartial();
    }

    private final List<Object> outcomes = new ArrayList<>();
    private final Queue<Runnable> libraryThread = new ArrayDeque<>();
    private final PeerTransport transport =
            new PeerTransport(
                    new PeerSettings(
                            PeerIdentity.STRANGER,
                            PeerLevels.NONE,
                            Optional.empty(),
                            1000,
                            1000,
                            PeerTraffic.NONE),
                    id -> List.of(),
                    Runnable::run);

    @AfterEach
    void close() {
        transport.close();
    }

    private LibraryCallback callback(Message request) {
        var metrics = new PeerMetrics(ConsensusObserver.NONE, new LateHeartbeatDetector(1, 1));
        return new LibraryCallback(
                2,
                request,
                new InvokeCallback() {
                    @Override
                    public void complete(@Nullable Object result, @Nullable Throwable failure) {
                        outcomes.add(failure == null ? result : failure);
                    }

                    @Override
                    public Executor executor() {
                        return libraryThread::add;
                    }
                },
                new PeerOptions(
                        transport,
                        metrics,
                        () -> 5,
                        new LineageStamps(Lineages.unsaved(), ReadMode.INDEX)));
    }

    private static AppendEntriesResponse confirmation(long term) {
        return AppendEntriesResponse.newBuilder().setTerm(term).setSuccess(true).build();
    }

    @Test
    void answers_to_entries_are_processed_at_once() {
        callback(ENTRIES).answered(confirmation(5));
        assertThat(outcomes).containsExactly(confirmation(5));
        assertThat(libraryThread).isEmpty();
    }

    /** The connection's thread must not wait for the disk, to which the term is written. */
    @Test
    void an_answer_with_a_new_term_waits_for_a_thread_of_the_library() {
        callback(ENTRIES).answered(confirmation(6));
        assertThat(outcomes).isEmpty();
        libraryThread.remove().run();
        assertThat(outcomes).containsExactly(confirmation(6));
    }

    /** The library may still hold the lock under which it sends. */
    @Test
    void failures_wait_for_a_thread_of_the_library() {
        callback(ENTRIES).failed(PeerAnswers.unanswered("gone"));
        assertThat(outcomes).isEmpty();
        libraryThread.remove().run();
        assertThat(outcomes).singleElement().isInstanceOf(RemotingException.class);
    }

    @Test
    void an_absurd_term_in_an_answer_is_a_failure() {
        callback(ENTRIES).answered(confirmation(Long.MAX_VALUE));
        libraryThread.remove().run();
        assertThat(outcomes).singleElement().isInstanceOf(RemotingException.class);
    }

    @Test
    void a_rejection_keeps_its_code_and_text() {
        callback(ENTRIES).failed(PeerAnswers.rejected(RaftError.EBUSY.getNumber(), "busy"));
        libraryThread.remove().run();
        assertThat(outcomes)
                .singleElement()
                .isInstanceOfSatisfying(
                        ErrorResponse.class,
                        error -> {
                            assertThat(error.getErrorCode()).isEqualTo(RaftError.EBUSY.getNumber());
                            assertThat(error.getErrorMsg()).isEqualTo("busy");
                        });
    }
}
