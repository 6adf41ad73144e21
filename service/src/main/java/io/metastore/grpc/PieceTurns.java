package io.metastore.grpc;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Lets the large responses of one tenant on one event loop read only a few pieces at a time, in
 * turns. Event loop.
 *
 * <p>A piece takes room on its connection only after it has been read. Without turns, a little room
 * would make all responses of a connection read at once. If its client is slow, their pieces would
 * fill the memory for messages, and the lists of all other clients would move at its pace.
 */
final class PieceTurns {
    static final int READING_MAX = 8;

    /** A response that has more pieces. */
    interface Reader {
        /** Whether its client has room. If not, it calls {@link #request} when that changes. */
        boolean isReady();

        /** Completes on the event loop, when the piece has been passed to its call. */
        CompletionStage<?> readPiece();
    }

    private final Executor eventLoop;
    private final Set<Reader> waiting = new LinkedHashSet<>();
    private int reading;
    private boolean scheduled;

    PieceTurns(Executor eventLoop) {
        this.eventLoop = eventLoop;
    }

    /** Asks for one turn. A reader that waits already keeps its place. */
    void request(Reader reader) {
        waiting.add(reader);
        serveSoon();
    }

    /** The reader needs no further turn. */
    void leave(Reader reader) {
        waiting.remove(reader);
    }

    /** Readers hear of room one after the other, so the choice waits until all have heard. */
    private void serveSoon() {
        if (!scheduled) {
            scheduled = true;
            eventLoop.execute(this::serve);
        }
    }

    private void serve() {
        scheduled = false;
        for (Reader reader : takeReady(READING_MAX - reading)) {
            reading++;
            reader.readPiece()
                    .whenComplete(
                            (sent, failure) -> {
                                reading--;
                                serveSoon();
                            });
        }
    }

    /** A reader whose client has no room keeps its place, and holds up no other. */
    private List<Reader> takeReady(int countMax) {
        List<Reader> ready = new ArrayList<>();
        Iterator<Reader> inOrder = waiting.iterator();
        while (ready.size() < countMax && inOrder.hasNext()) {
            Reader reader = inOrder.next();
            if (reader.isReady()) {
                inOrder.remove();
                ready.add(reader);
            }
        }
        return ready;
    }
}
