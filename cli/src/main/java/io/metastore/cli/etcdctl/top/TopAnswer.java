package io.metastore.cli.etcdctl.top;

import io.metastore.api.admin.TopResponse;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.GoJson;
import io.metastore.cli.output.Lines;
import io.metastore.result.TopJson;

/** A measurement. Its JSON has the fields of the HTTP interface. */
record TopAnswer(TopResponse message) implements Answer {
    TopText text() {
        return new TopText(message);
    }

    @Override
    public void simple(Lines lines) {
        text().lines(Integer.MAX_VALUE).forEach(lines::line);
    }

    @Override
    public String tableText() {
        return text().tables();
    }

    @Override
    public String json(boolean hex) {
        return GoJson.readableLine(TopJson.of(message));
    }
}
