package io.metastore.cli.flags;

import io.metastore.text.TextInput;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * The input of a command, in which lines of text can be followed by bytes: a password, and then the
 * value of a {@code put}. A decoder takes all that it can get, so it gets one line at a time. Used
 * by one thread.
 */
public final class StandardInput {
    private static final int START_BYTES_MAX = 1024;

    private final InputStream in;
    private @Nullable BufferedReader text;
    private long line;
    private boolean inUtf16;

    StandardInput(InputStream in) {
        this.in = in;
    }

    /** What follows the lines that have been read. Closing it has no effect. */
    public InputStream bytes() {
        return new LineByLine();
    }

    /** The number of the line that was read last, from 1 on. */
    public long line() {
        return line;
    }

    /** Reads a line without its end, or null at the end of the input. */
    @Nullable String readLine() throws IOException {
        if (text == null) {
            // After a line as short as "y", a person waits for the command.
            byte[] start = new byte[START_BYTES_MAX];
            int length = bytes().read(start);
            if (length < 0) {
                return null;
            }
            // No text in UTF-8 has the bytes with which the marks of UTF-16 begin.
            inUtf16 = Byte.toUnsignedInt(start[0]) >= 0xFE;
            text =
                    new BufferedReader(
                            new TextInput(new ByteArrayInputStream(start, 0, length), bytes()));
        }
        String next = text.readLine();
        if (next == null) {
            // A terminal goes on after Ctrl-D.
            text = null;
        } else {
            line++;
        }
        return next;
    }

    /** Fails if the decoder has taken a part of the rest, or has left a part of its last line. */
    byte[] readAll() throws IOException {
        if (inUtf16 || (text != null && text.ready())) {
            throw new IOException(
                    "the lines before the value must be UTF-8, and end with LF or CRLF");
        }
        return in.readAllBytes();
    }

    /** Each read ends with the next line feed, and none between the two bytes of a CRLF. */
    private final class LineByLine extends InputStream {
        @Override
        public int read() throws IOException {
            return in.read();
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = 0;
            while (count < length) {
                int next = in.read();
                if (next < 0) {
                    return count == 0 ? -1 : count;
                }
                target[offset + count++] = (byte) next;
                if (next == '\n' || (count == length - 1 && next != '\r')) {
                    break;
                }
            }
            return count;
        }
    }
}
