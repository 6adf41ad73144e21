package io.metastore.engine.memory;

import io.metastore.engine.Direction;
import io.metastore.engine.EncodedHistory.Form;
import io.metastore.engine.EncodedHistory.Receiver;
import io.metastore.engine.Keyspace;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the history of a state chain by chain. It scans by revision, so each delta waits until
 * the scan has reached the end of its chain. One thread, while the writer goes on.
 */
final class ChainWriter {
    /** A row, and the one whose base it is. */
    private static final class Link {
        final byte[] key;
        final Object stored;
        final @Nullable Link older;

        Link(byte[] key, Object stored, @Nullable Link older) {
            this.key = key;
            this.stored = stored;
            this.older = older;
        }
    }

    private final Keyspace history;
    private final Receiver receiver;

    /** The unfinished chains, by the base that each waits for. */
    private final Map<Version, Link> waiting = new LinkedHashMap<>();

    ChainWriter(Keyspace history, Receiver receiver) {
        this.history = history;
        this.receiver = receiver;
    }

    void write(State state) {
        try (var rows = new TreeCursor(state.root(history), new byte[0], null, Direction.FORWARD)) {
            while (rows.next()) {
                Object stored = rows.stored();
                Link older = stored instanceof Version version ? waiting.remove(version) : null;
                var link = new Link(rows.key(), stored, older);
                DeltaValue delta = Version.delta(stored);
                Version base = delta == null ? null : delta.base();
                if (base == null || waiting.putIfAbsent(base, link) != null) {
                    writeChain(link);
                }
            }
        }
        // Their bases are not in this state, mostly because they were written after it.
        waiting.values().forEach(this::writeChain);
    }

    private void writeChain(Link newest) {
        DeltaValue first = Version.delta(newest.stored);
        if (first != null && first.base() == null) {
            receiver.row(history, newest.key, Form.COMPRESSED, first.verified());
        } else {
            receiver.row(history, newest.key, Form.WHOLE, Version.view(newest.stored));
        }
        for (Link link = newest.older; link != null; link = link.older) {
            DeltaValue delta = Objects.requireNonNull(Version.delta(link.stored));
            receiver.row(history, link.key, Form.DELTA, delta.verified());
        }
    }
}
