package io.metastore.migration;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.apply.CommandApplier;
import io.metastore.apply.StateStores;
import io.metastore.command.Command;
import io.metastore.engine.Engine;
import io.metastore.engine.WriteBatch;
import io.metastore.etcdwal.format.WalEntry;
import io.metastore.lease.LeaseStore;
import io.metastore.migration.format.EtcdRequest;
import io.metastore.migration.format.LeaseRest;
import io.metastore.migration.format.OldRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the entries of etcd's log in order, as etcd does after a crash. Commits the changes in
 * batches of bounded size. Used by one thread.
 */
final class EntryReplay implements AutoCloseable {
    private static final int BATCH_ENTRIES_MAX = 1_000;
    private static final long BATCH_BYTES_MAX = 4 * 1024 * 1024;

    private static final int REQUEST = 0;
    private static final int MEMBERS_MAX = 2;
    private static final Set<String> OLD_METHODS = Set.of("POST", "PUT", "DELETE", "QGET", "SYNC");

    private final Engine engine;
    private final LeaseStore leases;
    private final CommandApplier applier;
    private @Nullable WriteBatch batch;
    private int batchEntries;
    private long batchBytes;

    EntryReplay(Engine engine) {
        this.engine = engine;
        StateStores stores = StateStores.of(engine);
        this.leases = stores.leases();
        this.applier =
                new CommandApplier(
                        stores, revision -> ResponseHeader.getDefaultInstance(), () -> false);
    }

    /**
     * Applies one entry.
     *
     * @throws MigrationException if the request is unknown
     */
    void apply(WalEntry entry) {
        if (entry.getType() < REQUEST || entry.getType() > MEMBERS_MAX) {
            throw unknown(entry);
        }
        // Skip changes of the old cluster's members, and the empty entry of each new leader.
        if (entry.getType() != REQUEST || entry.getData().isEmpty()) {
            return;
        }
        EtcdRequest request = request(entry);
        if (request != null) {
            apply(entry, request, open());
            committed(entry.getData().size());
        }
    }

    /** Commits everything applied so far. */
    void finish() {
        if (batch != null) {
            batch.commit();
            close();
        }
    }

    @Override
    public void close() {
        if (batch != null) {
            batch.close();
            batch = null;
        }
    }

    private void apply(WalEntry entry, EtcdRequest request, WriteBatch open) {
        Command command = EtcdCommands.of(request);
        if (command != null) {
            // etcd's log also contains the requests that it rejected when it applied them.
            if (applier.permits(command, open)) {
                applier.carryOut(WithoutAnswers.command(command), open);
            }
        } else if (request.hasLeaseCheckpoint()) {
            for (LeaseRest rest : request.getLeaseCheckpoint().getCheckpointsList()) {
                leases.write(open).checkpoint(rest.getId(), rest.getRemainingTtlSeconds() * 1000);
            }
        } else if (!changesNothing(request)) {
            throw unknown(entry);
        }
    }

    /** Whether the request is a read or only concerns the old cluster. */
    private static boolean changesNothing(EtcdRequest request) {
        return request.getUnknownFields().asMap().isEmpty();
    }

    /** Decodes the request of an entry. Returns null if it is for the v2 store. */
    private static @Nullable EtcdRequest request(WalEntry entry) {
        ByteString data = entry.getData();
        try {
            return EtcdRequest.parseFrom(data);
        } catch (InvalidProtocolBufferException e) {
            try {
                if (OLD_METHODS.contains(OldRequest.parseFrom(data).getMethod())) {
                    return null;
                }
            } catch (InvalidProtocolBufferException neither) {
                e.addSuppressed(neither);
            }
            throw unknown(entry);
        }
    }

    private static MigrationException unknown(WalEntry entry) {
        return new MigrationException(
                ("entry %d of etcd's log (type %d, %d bytes) is an unknown request. If etcd 3.4"
                                + " to 3.7 wrote it, start that etcd again and take a snapshot of"
                                + " it.")
                        .formatted(entry.getIndex(), entry.getType(), entry.getData().size()));
    }

    private WriteBatch open() {
        if (batch == null) {
            batch = engine.begin();
            batchEntries = 0;
            batchBytes = 0;
        }
        return batch;
    }

    private void committed(int bytes) {
        batchEntries++;
        batchBytes += bytes;
        if (batchEntries >= BATCH_ENTRIES_MAX || batchBytes >= BATCH_BYTES_MAX) {
            finish();
        }
    }
}
