package io.metastore.client.grpc;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A call with one request, which is sent again after certain rejections. It begins when the request
 * is complete. No lock is held while the library is called, because it may call back at once.
 */
final class RepeatedCall<Q, A> extends ClientCall<Q, A> {
    private static final int ATTEMPTS_MAX = 5;

    /**
     * @param repeats whether the call is repeated after it has ended like this without a response
     */
    record Attempt<Q, A>(ClientCall<Q, A> call, Predicate<Status> repeats) {}

    private final Supplier<Attempt<Q, A>> attempts;
    private final Metadata headers = new Metadata();
    private @Nullable Listener<A> listener;
    private @Nullable Q request;

    // The following fields are guarded by this.
    private @Nullable ClientCall<Q, A> running;
    private @Nullable Status cancelled;
    private boolean begun;
    private int wanted;

    RepeatedCall(Supplier<Attempt<Q, A>> attempts) {
        this.attempts = attempts;
    }

    @Override
    public void start(Listener<A> responses, Metadata given) {
        listener = responses;
        headers.merge(given);
    }

    @Override
    public void sendMessage(Q message) {
        request = message;
    }

    @Override
    public void halfClose() {
        synchronized (this) {
            begun = true;
        }
        attempt(1);
    }

    private void attempt(int number) {
        Attempt<Q, A> attempt = attempts.get();
        ClientCall<Q, A> call = attempt.call();
        // The library changes the headers that it is given.
        var own = new Metadata();
        own.merge(headers);
        var responses = new Answers(attempt, number);
        call.start(responses, own);
        call.sendMessage(Objects.requireNonNull(request));
        call.halfClose();
        int count;
        Status ended;
        synchronized (this) {
            if (responses.closed) {
                return;
            }
            running = call;
            count = wanted;
            ended = cancelled;
        }
        if (ended != null) {
            call.cancel(ended.getDescription(), ended.getCause());
        } else if (count > 0) {
            // One that is repeated by another is asked only after it has begun. The library rejects
            // 0.
            call.request(count);
        }
    }

    @Override
    public void request(int count) {
        ClientCall<Q, A> call;
        synchronized (this) {
            wanted = (int) Math.min(Integer.MAX_VALUE, (long) wanted + count);
            call = running;
        }
        if (call != null) {
            call.request(count);
        }
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        Status status = Status.CANCELLED.withDescription(message).withCause(cause);
        ClientCall<Q, A> call;
        boolean early;
        synchronized (this) {
            cancelled = status;
            call = running;
            early = !begun;
            begun = true;
        }
        if (call != null) {
            call.cancel(message, cause);
        } else if (early && listener != null) {
            listener.onClose(status, new Metadata());
        }
    }

    private final class Answers extends Listener<A> {
        private final Listener<A> outer = Objects.requireNonNull(listener);
        private final Attempt<Q, A> attempt;
        private final int number;
        private @Nullable Metadata held;
        private boolean responded;

        /** Guarded by the call. */
        private boolean closed;

        Answers(Attempt<Q, A> attempt, int number) {
            this.attempt = attempt;
            this.number = number;
        }

        @Override
        public void onHeaders(Metadata received) {
            held = received;
        }

        @Override
        public void onMessage(A message) {
            if (!responded && held != null) {
                outer.onHeaders(held);
            }
            responded = true;
            outer.onMessage(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            synchronized (RepeatedCall.this) {
                closed = true;
                running = null;
            }
            if (!responded && attempt.repeats().test(status) && number < ATTEMPTS_MAX) {
                attempt(number + 1);
            } else {
                outer.onClose(status, trailers);
            }
        }
    }
}
