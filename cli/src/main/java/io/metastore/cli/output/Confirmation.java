package io.metastore.cli.output;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.ResponseHeader;

/**
 * The response of a change that returns nothing but a header.
 *
 * @param text what has happened, in one line
 */
public record Confirmation(Message message, ResponseHeader header, String text) implements Answer {
    @Override
    public void simple(Lines lines) {
        lines.line(text);
    }

    @Override
    public void fields(Lines lines) {
        lines.header(header);
    }
}
