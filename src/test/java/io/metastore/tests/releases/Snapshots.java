package io.metastore.tests.releases;

import static io.metastore.tests.client.Requests.delete;

import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.faults.SnapshotFolder;
import java.time.Duration;

/** Makes members take Raft snapshots. */
public final class Snapshots {
    /** Deleting it lengthens the log, which the memory engine waits for, but changes no data. */
    private static final String ABSENT_KEY = "absent".repeat(10_000);

    private Snapshots() {}

    /** Waits for a snapshot that contains the entry after {@code index}, and returns its index. */
    public static long awaitAfter(Member member, long index, Duration max) {
        SnapshotFolder folder = new SnapshotFolder(member);
        Await.until(
                "a snapshot of " + member + " after entry " + index,
                max,
                () -> {
                    Await.answer(() -> member.client().kv().deleteRange(delete(ABSENT_KEY)));
                    return folder.newestIndex() > index;
                });
        return folder.newestIndex();
    }
}
