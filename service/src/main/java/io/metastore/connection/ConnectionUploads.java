package io.metastore.connection;

import io.netty.channel.Channel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The large requests of one connection that wait in the {@link UploadQueue} or have their turn.
 * Event loop.
 */
final class ConnectionUploads {
    private final UploadQueue queue;
    private final Channel channel;
    private final ConnectionAccount account;
    private final UploadQueue.Line line = new UploadQueue.Line();
    private final Set<Turn> open = new HashSet<>();

    /** The turn of one request, from the beginning of its wait. */
    final class Turn {
        private final int stream;
        private final UploadQueue.Upload upload;
        private @Nullable ScheduledFuture<?> expiry;

        private Turn(int stream, long bytes, Runnable readOn) {
            this.stream = stream;
            upload =
                    queue.add(
                            account.client(),
                            line,
                            bytes,
                            () -> channel.eventLoop().execute(() -> begin(readOn)));
        }

        private void begin(Runnable readOn) {
            if (open.contains(this)) {
                expiry =
                        channel.eventLoop()
                                .schedule(
                                        this::end,
                                        UploadQueue.TURN_MILLIS_MAX,
                                        TimeUnit.MILLISECONDS);
                account.resume(stream);
                readOn.run();
            }
        }

        /** Called when the request has ended. */
        void end() {
            if (!open.remove(this)) {
                return;
            }
            if (expiry == null) {
                account.resume(stream);
            } else {
                expiry.cancel(false);
            }
            upload.close();
        }
    }

    ConnectionUploads(UploadQueue queue, Channel channel, ConnectionAccount account) {
        this.queue = queue;
        this.channel = channel;
        this.account = account;
    }

    /**
     * Queues a request that the caller has stopped reading.
     *
     * @param readOn runs in a later task, when it is the request's turn
     */
    Turn await(int stream, long bytes, Runnable readOn) {
        account.pause(stream);
        var turn = new Turn(stream, bytes, readOn);
        open.add(turn);
        return turn;
    }

    /** Called when the connection has closed. */
    void endAll() {
        List.copyOf(open).forEach(Turn::end);
    }
}
