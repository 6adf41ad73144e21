package io.metastore.http.gateway;

import io.grpc.Status;
import io.grpc.StatusException;
import io.metastore.message.UnreadData;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Splits a body that arrives in parts into its JSON values, regardless of how they are separated.
 * It only looks for the end of each value. {@link JsonReader} finds out whether a value is valid. A
 * parser for parts would keep the text of every string, and large ones would keep the garbage
 * collector busy. Event loop.
 */
final class JsonMessages {
    static final int DEPTH_MAX = 1_000;

    /** Numbers, true, false and null. Another character outside of brackets is an error at once. */
    private static final String SCALARS = "0123456789+-.eEtrufalsn";

    private static final Status TOO_LARGE =
            Status.RESOURCE_EXHAUSTED.withDescription("http: request body too large");

    private static final Status TOO_DEEP =
            Status.INVALID_ARGUMENT.withDescription("invalid character '{' exceeded max depth");

    private final int bytesMax;
    private final UnreadData unread = new UnreadData();

    /** How much of the unread data belongs to the current value. */
    private int scanned;

    /** The whitespace before the current value. */
    private int blank;

    private int depth;
    private boolean begun;
    private boolean quoted;
    private boolean tooDeep;
    private boolean bodyEnded;

    /**
     * @param bytesMax maximum length of a value in bytes, including preceding whitespace
     */
    JsonMessages(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    void add(Buffer piece) {
        unread.add(piece, 0);
    }

    /**
     * Marks the end of the body. The rest of it becomes the last value, even if it is incomplete.
     */
    void end() {
        bodyEnded = true;
    }

    /** Whether everything that has arrived has been read. */
    boolean isEmpty() {
        return unread.isEmpty();
    }

    /** Releases the memory of what has not been read. */
    void discard() {
        unread.read(unread.size());
    }

    /**
     * Returns the next value, or null if there is none yet.
     *
     * @throws StatusException if the value is too long or too deep, even if it is incomplete
     */
    @Nullable ByteBuffer next() throws StatusException {
        boolean complete = false;
        while (!complete && scanned < unread.size()) {
            complete = quoted ? endsString() : endsWith(unread.at(scanned++));
        }
        if (scanned > bytesMax) {
            throw TOO_LARGE.asException();
        }
        if (tooDeep) {
            throw TOO_DEEP.asException();
        }
        if (!complete && !(bodyEnded && begun)) {
            return null;
        }
        unread.read(blank);
        ByteBuffer value = unread.read(scanned - blank);
        scanned = 0;
        blank = 0;
        depth = 0;
        begun = false;
        return value;
    }

    /** Processes the rest of a string, and returns whether it is a whole value. */
    private boolean endsString() {
        int quote = unread.find('"', scanned);
        scanned = Math.min(quote + 1, unread.size());
        quoted = quote == unread.size() || isEscaped(quote);
        return !quoted && depth == 0;
    }

    /** Whether an odd number of backslashes precede the byte. */
    private boolean isEscaped(int index) {
        int first = index;
        while (first > 0 && unread.at(first - 1) == '\\') {
            first--;
        }
        return (index - first) % 2 != 0;
    }

    /** Processes the next byte, and returns whether it is the last one of the value. */
    private boolean endsWith(byte next) {
        switch (next) {
            case ' ', '\t', '\r', '\n' -> {
                blank += begun ? 0 : 1;
                return begun && depth == 0;
            }
            case '"' -> quoted = true;
            case '{', '[' -> {
                depth++;
                tooDeep |= depth > DEPTH_MAX;
            }
            case '}', ']' -> depth--;
            default -> {}
        }
        begun = true;
        boolean ended = next == '}' || next == ']' || SCALARS.indexOf(next) < 0;
        return depth <= 0 && !quoted && ended;
    }
}
