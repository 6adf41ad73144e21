package io.metastore.cli.output;

import com.google.protobuf.Message;
import java.util.List;

/**
 * A response for which etcdctl has no format {@code fields}.
 *
 * @param text the lines for people
 */
public record PlainAnswer(Message message, List<String> text) implements Answer {
    /** A response with one line. */
    public PlainAnswer(Message message, String line) {
        this(message, List.of(line));
    }

    @Override
    public void simple(Lines lines) {
        text.forEach(lines::line);
    }
}
