package io.metastore.node.lock;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.auth.PermissionCheck;
import io.metastore.engine.Engine;
import io.metastore.engine.Snapshot;
import io.metastore.lease.AttachmentWalk;
import io.metastore.mvcc.ReadTxn;
import io.metastore.node.access.Caller;
import io.metastore.node.browse.StateReader;
import java.util.concurrent.CompletionStage;

/**
 * Lists locks and elections by pages. Nothing in the store says what is a lock, so this looks for
 * keys that end in the id of their lease. Registrations of services often look the same. Any
 * thread.
 */
public final class LockPages {
    /** Keys of leases that a page looks at. */
    static final int LEASE_KEYS_MAX = 10_000;

    private final StateReader reader;
    private final Engine engine;

    public LockPages(StateReader reader, Engine engine) {
        this.reader = reader;
        this.engine = engine;
    }

    /**
     * Reads a page. The stage completes on the caller's executor with the page or an {@code
     * EtcdException}.
     */
    public CompletionStage<LockPage> read(LockPageRequest request, Caller caller) {
        return reader.read(null, false, caller, (txn, room) -> page(request, caller, txn));
    }

    /** Reads the queue of one name. The page is empty if there is none. */
    public CompletionStage<LockPage> read(ByteString name, Caller caller) {
        return reader.read(
                null,
                false,
                caller,
                (txn, room) -> {
                    LockFinder finder = new LockFinder(txn, caller);
                    finder.find(name);
                    if (finder.isRestricted()) {
                        throw EtcdError.PERMISSION_DENIED.exception();
                    }
                    return new LockPage(txn.revision(), finder.found(), null, false);
                });
    }

    private LockPage page(LockPageRequest request, Caller caller, ReadTxn txn) {
        EtcdError refusal = caller.refusal(PermissionCheck::signedIn);
        if (refusal != null) {
            throw refusal.exception();
        }
        LockFinder finder = new LockFinder(txn, caller);
        try (Snapshot state = engine.snapshot();
                AttachmentWalk walk = new AttachmentWalk(state, request.from(), LEASE_KEYS_MAX)) {
            while (walk.next()) {
                if (finder.found().size() == request.limit() || finder.isUsedUp()) {
                    return new LockPage(
                            txn.revision(), finder.found(), walk.place(), finder.isRestricted());
                }
                finder.look(walk.key(), walk.lease());
            }
            return new LockPage(
                    txn.revision(), finder.found(), walk.stoppedAt(), finder.isRestricted());
        }
    }
}
