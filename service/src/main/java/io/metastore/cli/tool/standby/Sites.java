package io.metastore.cli.tool.standby;

import io.metastore.cli.tool.connection.ConnectionOptions;

/** The cluster that has the data, and the one that copies it. */
record Sites(Site source, Site target) implements AutoCloseable {
    static Sites of(SourceOptions from, ConnectionOptions target) {
        ConnectionOptions source = from.with(target);
        return new Sites(Site.ofSource(source), Site.ofStandby(target, source));
    }

    @Override
    public void close() {
        source.close();
        target.close();
    }
}
