package io.metastore.cli.etcdctl.kv;

import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.Lines;

/** A key that was written. */
record PutAnswer(PutResponse message) implements Answer {
    @Override
    public void simple(Lines lines) {
        lines.line("OK");
        if (message.hasPrevKv()) {
            lines.pair(message.getPrevKv(), false);
        }
    }

    @Override
    public void fields(Lines lines) {
        lines.header(message.getHeader());
        if (message.hasPrevKv()) {
            lines.keyFields("Prev", message.getPrevKv());
        }
    }
}
