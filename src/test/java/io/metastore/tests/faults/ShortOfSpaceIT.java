package io.metastore.tests.faults;

import static io.metastore.tests.client.Requests.bytes;
import static io.metastore.tests.client.Requests.compact;
import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.DefragmentRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.SmallDisk;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.http.Http;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each of three members has a small disk, and the default reserve. Needs Linux namespaces. */
@Tag("small-disk")
@OnCluster(
        members = 3,
        products = Product.METASTORE,
        storages = {Storage.MEMORY, Storage.ROCKSDB})
final class ShortOfSpaceIT {
    private static final int DISK_MEGABYTES = 256;
    private static final long FOUR_PERCENT = (DISK_MEGABYTES << 20) / 25;
    private static final Duration WAIT_MAX = Duration.ofSeconds(20);
    private static final Duration ATTEMPT = Duration.ofSeconds(8);

    private final List<SmallDisk> disks;
    private final Cluster cluster;

    ShortOfSpaceIT(Launcher launcher) {
        disks =
                Stream.generate(() -> new SmallDisk(launcher.newDirectory(), DISK_MEGABYTES))
                        .limit(3)
                        .toList();
        cluster = launcher.prepareOn(disks);
    }

    @BeforeEach
    void start() {
        cluster.start();
        awaitWrites();
    }

    @AfterEach
    void unmount() {
        cluster.close();
        disks.forEach(SmallDisk::close);
    }

    @Test
    void another_program_fills_one_disk_after_the_other() {
        Member first = fillDiskOfLeader(FOUR_PERCENT);
        Await.until(
                "it says why it is not ready",
                WAIT_MAX,
                () ->
                        new Http(first)
                                .get("/readyz")
                                .body()
                                .contains("progress failed: its disk is almost full"));
        assertThat(new Http(cluster.leader()).get("/api/v1/members").body())
                .contains("\"shortOfSpace\":true");

        fillDiskOfLeader(0);

        diskOf(cluster.leader()).fillUpTo(FOUR_PERCENT);
        Await.until("writes are refused", WAIT_MAX, () -> !isWritten(first));
        cluster.members().forEach(Member::kill);
        diskOf(first).fillUpTo(0);
        cluster.start();
        awaitReadyAndReadable();
        compactAndDefragment();

        disks.forEach(SmallDisk::release);
        awaitWrites();
    }

    /** No write fails meanwhile, through whichever member. */
    private Member fillDiskOfLeader(long freeBytes) {
        Member leader = cluster.leader();
        diskOf(leader).fillUpTo(freeBytes);
        Await.until(
                "another leader",
                WAIT_MAX,
                () -> {
                    cluster.members()
                            .forEach(member -> member.client().kv().put(put("key", "value")));
                    return !cluster.leader().equals(leader);
                });
        return leader;
    }

    @Test
    void the_remedy_helps_when_the_history_has_filled_all_disks() {
        writeUntilRefused(100);
        awaitReadyAndReadable();
        compactAndDefragment();
        awaitWrites();
        assertThat(disks).allMatch(disk -> disk.free() > 200 << 20);

        // Now more data stays than the reserve could hold.
        writeUntilRefused(600);
        cluster.members().forEach(Member::kill);
        cluster.start();
        compactAndDefragment();
        awaitWrites();
        assertThat(disks).allMatch(disk -> disk.free() > 150 << 20);
    }

    private void writeUntilRefused(int keys) {
        var random = new Random(keys);
        byte[] value = new byte[50_000];
        assertThatThrownBy(
                        () -> {
                            for (int put = 0; put < 10_000; put++) {
                                random.nextBytes(value);
                                cluster.client()
                                        .kv()
                                        .put(
                                                PutRequest.newBuilder()
                                                        .setKey(bytes("large/" + put % keys))
                                                        .setValue(ByteString.copyFrom(value))
                                                        .build());
                            }
                        })
                .hasMessageContaining("database space exceeded");
    }

    private void compactAndDefragment() {
        Client client = cluster.client();
        client.kv().compact(compact(client.revision()).toBuilder().setPhysical(true).build());
        for (Member member : cluster.members()) {
            // After this read, the member has applied the compaction.
            member.client().kv().range(get("key"));
            member.client().maintenance().defragment(DefragmentRequest.getDefaultInstance());
        }
    }

    /** A member is unready only if the two others have room. */
    private void awaitReadyAndReadable() {
        for (Member member : cluster.members()) {
            Await.until(
                    member + " is ready",
                    WAIT_MAX,
                    () -> new Http(member).get("/readyz").statusCode() == 200);
            assertThat(member.client().kv().range(get("key")).getCount()).isOne();
        }
    }

    private void awaitWrites() {
        Await.until(
                "writes succeed",
                WAIT_MAX,
                () -> cluster.members().stream().allMatch(ShortOfSpaceIT::isWritten));
    }

    private static boolean isWritten(Member member) {
        return member.client().isWritten(ATTEMPT, "key", "value");
    }

    private SmallDisk diskOf(Member member) {
        return disks.get(cluster.members().indexOf(member));
    }
}
