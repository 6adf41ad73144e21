package io.metastore.cli.etcdctl.top;

import io.metastore.api.admin.TopResponse;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.GoJson;
import io.metastore.cli.output.Lines;
import io.metastore.result.TopJson;
import java.util.List;

/** A measurement. Its JSON has the fields of the HTTP interface. */
record TopAnswer(TopResponse message, List<String> ofTenants) implements Answer {
    TopText text() {
        return new TopText(message, ofTenants);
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
