package io.metastore.tests.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.election.CampaignResponse;
import io.etcd.jetcd.lock.LockResponse;
import io.metastore.client.Election;
import io.metastore.client.Held;
import io.metastore.client.Leadership;
import io.metastore.client.MetaStore;
import io.metastore.client.Mutex;
import io.metastore.client.Session;
import io.metastore.client.grpc.ConnectionOptions;
import io.metastore.client.jetcd.JetcdConnection;
import io.metastore.client.kv.Bytes;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Program;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client of this project and jetcd, which share locks and elections. */
@OnCluster(storages = Storage.MIXED)
@Tag("tenant")
final class SdkIT {
    private static final Duration MAX = Duration.ofSeconds(120);

    private final String[] endpoints;
    private final Client jetcd;
    private final MetaStore store;

    SdkIT(Cluster cluster) {
        endpoints = cluster.members().stream().map(Member::clientUrl).toArray(String[]::new);
        jetcd = Client.builder().endpoints(endpoints).build();
        store = MetaStore.connect(ConnectionOptions.of(endpoints).withTimeout(MAX));
    }

    @AfterEach
    void close() {
        store.close();
        jetcd.close();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.get(MAX.toSeconds(), TimeUnit.SECONDS);
    }

    /** Does not end during the tests, because that would change the revision in one of them. */
    private long lease() throws Exception {
        return await(jetcd.getLeaseClient().grant(3_600)).getID();
    }

    @Test
    void jetcd_and_this_client_share_a_lock() throws Exception {
        Mutex mutex = new Mutex(Session.open(store), "sdk/lock");
        LockResponse theirs = await(jetcd.getLockClient().lock(bytes("sdk/lock"), lease()));
        assertThat(mutex.tryLock()).isEmpty();

        CompletableFuture<Held> ours = mutex.lockAsync();
        await(jetcd.getLockClient().unlock(theirs.getKey()));
        Held held = await(ours);
        CompletableFuture<LockResponse> next =
                jetcd.getLockClient().lock(bytes("sdk/lock"), lease());
        held.close();
        await(next);
    }

    @Test
    void an_election_is_seen_through_both_connections() throws Exception {
        BlockingQueue<String> leaders = new LinkedBlockingQueue<>();
        new Election(Session.open(store), "sdk/election")
                .observe(leader -> leaders.add(leader.proposal().toString()));
        CampaignResponse theirs =
                await(
                        jetcd.getElectionClient()
                                .campaign(bytes("sdk/election"), lease(), bytes("jetcd")));
        assertThat(leaders.poll(MAX.toSeconds(), TimeUnit.SECONDS)).isEqualTo("jetcd");

        try (MetaStore shared = MetaStore.of(new JetcdConnection(jetcd))) {
            Election election = new Election(Session.open(shared), "sdk/election");
            assertThat(election.leader().orElseThrow().proposal()).isEqualTo(Bytes.of("jetcd"));
            CompletableFuture<Leadership> ours = election.campaignAsync(Bytes.of("ours"));
            await(jetcd.getElectionClient().resign(theirs.getLeader()));
            assertThat(await(ours).isLeader()).isTrue();
            assertThat(leaders.poll(MAX.toSeconds(), TimeUnit.SECONDS)).isEqualTo("ours");
        }
    }

    @Test
    @Tag("real-time")
    void an_owner_that_stood_still_knows_at_once_that_the_lock_is_lost() throws Exception {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(Program.hostNames());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Owner.class.getName(), endpoints[0], "sdk/paused"));
        Process owner =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (BufferedReader output = owner.inputReader()) {
            long token = Long.parseLong(output.readLine());
            signal("STOP", owner);
            Held held = await(new Mutex(Session.open(store), "sdk/paused").lockAsync());
            assertThat(held.fencingToken()).isGreaterThan(token);

            owner.getOutputStream().close();
            signal("CONT", owner);
            assertThat(output.readLine()).as("is held").isEqualTo("false");
            assertThat(output.readLine()).as("a write is refused").isEqualTo("true");
        } finally {
            owner.destroyForcibly();
        }
    }

    private static void signal(String name, Process process)
            throws IOException, InterruptedException {
        int exit = new ProcessBuilder("kill", "-" + name, "" + process.pid()).start().waitFor();
        assertThat(exit).isZero();
    }
}
