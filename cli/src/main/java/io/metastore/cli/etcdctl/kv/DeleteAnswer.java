package io.metastore.cli.etcdctl.kv;

import io.metastore.api.etcdserverpb.DeleteRangeResponse;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.Lines;

/** Keys that were deleted. */
record DeleteAnswer(DeleteRangeResponse message) implements Answer {
    @Override
    public void simple(Lines lines) {
        lines.line(Long.toString(message.getDeleted()));
        message.getPrevKvsList().forEach(pair -> lines.pair(pair, false));
    }

    @Override
    public void fields(Lines lines) {
        lines.header(message.getHeader());
        lines.field("Deleted", message.getDeleted());
        message.getPrevKvsList().forEach(pair -> lines.keyFields("Prev", pair));
    }
}
