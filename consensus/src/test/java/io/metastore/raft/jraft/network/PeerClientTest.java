package io.metastore.raft.jraft.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.ReplicatorGroupImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import io.metastore.peer.PeerIdentity;
import io.metastore.peer.PeerLevels;
import io.metastore.peer.PeerSettings;
import io.metastore.peer.PeerTraffic;
import io.metastore.peer.PeerTransport;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.ReadMode;
import io.metastore.raft.jraft.storage.LibrarySettings;
import io.metastore.raft.jraft.storage.Lineages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The client connects {@link Replicators} with the replicators of the library. */
class PeerClientTest {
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
    private final PeerOptions options =
            new PeerOptions(
                    transport,
                    new PeerMetrics(ConsensusObserver.NONE, new LateHeartbeatDetector(1, 1)),
                    () -> 1,
                    new LineageStamps(Lineages.unsaved(), ReadMode.INDEX));
    private final ReplicatorGroup replicators = new ReplicatorGroupImpl();
    private final PeerClient client = new PeerClient();

    @BeforeAll
    static void settle() {
        LibrarySettings.apply();
    }

    @AfterEach
    void shutdown() {
        client.shutdown();
        transport.close();
    }

    private String answerToHeartbeat() {
        List<String> answers = new ArrayList<>();
        options.replicators()
                .sendHeartbeat(
                        PeerIds.peerId(7),
                        new RpcResponseClosureAdapter<AppendEntriesResponse>() {
                            @Override
                            public void run(Status status) {
                                answers.add(status.getErrorMsg());
                            }
                        });
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    @Test
    void an_entry_that_the_log_has_discarded_is_not_sent() {
        client.init(options);
        var request =
                AppendEntriesRequest.newBuilder()
                        .addEntries(
                                EntryMeta.newBuilder()
                                        .setTerm(0)
                                        .setType(EntryType.ENTRY_TYPE_UNKNOWN))
                        .buildPartial();

        assertThatThrownBy(
                        () ->
                                client.invokeAsync(
                                        PeerIds.peerId(7).getEndpoint(),
                                        request,
                                        null,
                                        (answer, failure) -> {},
                                        1000))
                .hasMessageContaining("truncated");
    }

    @Test
    void without_the_replicators_of_the_library_a_heartbeat_fails() {
        client.init(options);
        assertThat(answerToHeartbeat()).isEqualTo("no replicators");
    }

    @Test
    void replicators_passed_before_the_options_are_used() {
        client.registerConnectEventListener(replicators);
        client.init(options);
        assertThat(answerToHeartbeat()).contains("is not connected");
    }

    @Test
    void replicators_passed_after_the_options_are_used() {
        client.init(options);
        client.registerConnectEventListener(replicators);
        assertThat(answerToHeartbeat()).contains("is not connected");
    }
}
