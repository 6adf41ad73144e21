package io.metastore.copy.simulation;

import com.google.protobuf.ByteString;
import io.metastore.backup.BackupWriter;
import io.metastore.engine.Engine;
import io.metastore.engine.Snapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * All that the source can be started from.
 *
 * @param tenants by their names; without "default" if that is empty
 */
record Disks(Log log, Map<String, Saved> tenants) {
    record Saved(long id, List<String> hosts, ByteString snapshot) {}

    static Disks of(Cluster cluster) {
        Map<String, Saved> tenants = new TreeMap<>();
        Picture.of(cluster)
                .tenants()
                .forEach(
                        (name, part) ->
                                tenants.put(
                                        name,
                                        saved(
                                                part,
                                                cluster.tenants
                                                        .getOrDefault(name, cluster)
                                                        .leader()
                                                        .engine)));
        return new Disks(cluster.identity, tenants);
    }

    static Saved saved(Picture.Part part, Engine rows) {
        try (Snapshot state = rows.snapshot();
                ByteString.Output file = ByteString.newOutput()) {
            file.write(BackupWriter.alone(state).writeDatabase(Channels.newChannel(file)));
            return new Saved(part.id(), part.hosts(), file.toByteString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
