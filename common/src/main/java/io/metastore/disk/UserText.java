package io.metastore.disk;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Text that a user has saved or typed: UTF-8 or UTF-16, with or without byte order marks, with the
 * line ends of any system. Readers get no marks, and a line feed for each line end. Takes no more
 * than one line from the stream at a time, so that people can answer questions and {@link #rest}
 * can follow. Used by one thread.
 */
public final class UserText extends Reader {
    /** Longer lines are decoded in parts. */
    private static final int PART_BYTES_MAX = 8192;

    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private final PushbackInputStream in;
    private final CodingErrorAction onMalformed;
    private final ByteBuffer bytes = ByteBuffer.allocate(PART_BYTES_MAX);
    private final CharBuffer characters = CharBuffer.allocate(PART_BYTES_MAX).limit(0);
    private @Nullable CharsetDecoder decoder;
    private boolean wide;
    private boolean bigEndian;
    private boolean lineEnded = true;
    private long line;

    public UserText(InputStream in) {
        this(in, CodingErrorAction.REPORT);
    }

    private UserText(InputStream in, CodingErrorAction onMalformed) {
        this.in = new PushbackInputStream(in, 2);
        this.onMalformed = onMalformed;
    }

    /** The caller closes the text. */
    public static UserText open(Path file) throws IOException {
        return new UserText(Files.newInputStream(file));
    }

    /** For formats whose content is ASCII, and whose comments may be in any encoding. */
    public static List<String> lenientLines(byte[] content) {
        try {
            return new UserText(new ByteArrayInputStream(content), CodingErrorAction.REPLACE)
                    .lines();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** The number of the line that was read last, from 1 on. */
    public long line() {
        return line;
    }

    /**
     * Reads a line without its end, which the last one need not have.
     *
     * @return null at the end of the input
     * @throws IOException with the number of the line, if it is in another encoding
     */
    public @Nullable String readLine() throws IOException {
        if (!characters.hasRemaining() && !decodePart()) {
            return null;
        }
        var text = new StringBuilder();
        do {
            text.append(characters);
            characters.limit(0);
        } while (!lineEnded && decodePart());
        return text.substring(0, text.length() - (endsWithLineFeed(text) ? 1 : 0));
    }

    private static boolean endsWithLineFeed(StringBuilder text) {
        return !text.isEmpty() && text.charAt(text.length() - 1) == '\n';
    }

    /** Reads all remaining lines. */
    public List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String next = readLine(); next != null; next = readLine()) {
            lines.add(next);
        }
        return lines;
    }

    /** The bytes after the last line that was read, unchanged. */
    public byte[] rest() throws IOException {
        return in.readAllBytes();
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        while (!characters.hasRemaining()) {
            if (!decodePart()) {
                return -1;
            }
        }
        int count = Math.min(length, characters.remaining());
        characters.get(target, offset, count);
        return count;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /** Returns false at the end of the input. */
    private boolean decodePart() throws IOException {
        if (decoder == null) {
            decoder = detectEncoding().onMalformedInput(onMalformed);
        }
        boolean begins = lineEnded;
        lineEnded = takePart();
        if (bytes.position() == 0) {
            return false;
        }
        line += begins ? 1 : 0;
        boolean malformed = decoder.decode(bytes.flip(), characters.clear(), lineEnded).isError();
        bytes.compact();
        characters.flip();
        if (lineEnded) {
            decoder.reset();
        }
        // Files that were joined have a mark at the start of each of them.
        while (begins && startsWith(BYTE_ORDER_MARK)) {
            characters.get();
        }
        // Encodings with wider characters look like this.
        boolean zero = begins && startsWith('\0') && onMalformed == CodingErrorAction.REPORT;
        if (malformed || zero) {
            boolean onlyZeros =
                    zero
                            && characters.length() > 1
                            && characters.chars().allMatch(unit -> unit == 0);
            bytes.clear();
            characters.limit(0);
            decoder.reset();
            throw new IOException(
                    onlyZeros
                            ? "line %d has only zero bytes; the file may be damaged".formatted(line)
                            : "line %d is not %s; convert the text to UTF-8"
                                    .formatted(line, wide ? "UTF-16" : "UTF-8"));
        }
        return true;
    }

    private boolean startsWith(char character) {
        return characters.hasRemaining() && characters.charAt(0) == character;
    }

    /** UTF-16 begins with its mark, or with a character of which one byte is zero. */
    private CharsetDecoder detectEncoding() throws IOException {
        int first = in.read();
        // After an empty line, a person waits for the next question.
        int second = first < 0 || first == '\n' ? -1 : in.read();
        unread(first, second);
        bigEndian = first == 0 || (first == 0xFE && second == 0xFF);
        wide = bigEndian || second == 0 || (first == 0xFF && second == 0xFE);
        if (!wide) {
            return StandardCharsets.UTF_8.newDecoder();
        }
        return (bigEndian ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE).newDecoder();
    }

    /** Adds to the bytes until they are full, or else returns that the line has ended. */
    private boolean takePart() throws IOException {
        while (bytes.remaining() >= 2) {
            int first = in.read();
            if (first < 0) {
                return true;
            }
            int second = wide ? in.read() : -1;
            int unit = unit(first, second);
            if (unit == '\r') {
                skipLineFeed();
            }
            if (unit == '\r' || unit == '\n') {
                put(bigEndian ? 0 : '\n', wide ? (bigEndian ? '\n' : 0) : -1);
                return true;
            }
            put(first, second);
        }
        return false;
    }

    private void skipLineFeed() throws IOException {
        int first = in.read();
        int second = wide && first >= 0 ? in.read() : -1;
        if (unit(first, second) != '\n') {
            unread(first, second);
        }
    }

    /** Negative if a byte is missing. */
    private int unit(int first, int second) {
        if (!wide) {
            return first;
        }
        return bigEndian ? (first << 8) | second : (second << 8) | first;
    }

    private void put(int first, int second) {
        bytes.put((byte) first);
        if (second >= 0) {
            bytes.put((byte) second);
        }
    }

    private void unread(int first, int second) throws IOException {
        if (second >= 0) {
            in.unread(second);
        }
        if (first >= 0) {
            in.unread(first);
        }
    }
}
