package io.metastore.replication.follower;

import io.metastore.backup.BaseSteps;
import io.metastore.backup.CorruptBackupException;
import io.metastore.replication.AgentLog;
import io.metastore.replication.feed.FeedBreak;
import io.metastore.text.ByteSize;
import io.metastore.text.ExplainedFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads a snapshot of the source into the standby, while the relay keeps the changes. */
final class FirstCopy {
    private FirstCopy() {}

    /**
     * Returns the revision of the copy.
     *
     * @throws FeedBreak if changes after the snapshot are lost. The standby then still loads, so
     *     the copy can begin again
     */
    static long load(Relay relay, Epoch epoch, AgentLog log) throws FeedBreak, IOException {
        Path snapshot = null;
        while (snapshot == null) {
            epoch.check();
            relay.check();
            snapshot = relay.awaitSnapshot(Epoch.PERIOD_MILLIS);
        }
        try (var base = new BaseSteps(snapshot)) {
            log.log(
                    "loading revision %d (%s); its users replace those of the target"
                            .formatted(base.revision(), ByteSize.text(Files.size(snapshot))));
            do {
                epoch.send(base.start());
            } while (!epoch.flush().getState().getLastRow().isEmpty());
            base.rows(epoch::send);
            var unused = epoch.flush();
            relay.check();
            epoch.send(base.end());
            return epoch.flush().getRevision();
        } catch (CorruptBackupException e) {
            throw new ExplainedFailure("the snapshot is damaged: " + e.getMessage(), e);
        } finally {
            Files.deleteIfExists(snapshot);
        }
    }
}
