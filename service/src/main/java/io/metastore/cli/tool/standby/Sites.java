package io.metastore.cli.tool.standby;

import io.metastore.cli.flags.Arguments;
import io.metastore.cli.tool.agent.Members;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.cli.tool.connection.MemberDialer;
import io.metastore.copy.Site;
import java.util.List;

/**
 * The cluster that has the data, and the one that copies it.
 *
 * @param from the flags of the source
 */
record Sites(Site source, Site target, ConnectionOptions from) implements AutoCloseable {
    static Sites of(Arguments flags) {
        ConnectionOptions given = ConnectionOptions.of(flags);
        ConnectionOptions from = SourceOptions.source(flags, given);
        ConnectionOptions to = SourceOptions.target(flags, given);
        // A standby has the users of its primary, from the first copy on.
        return new Sites(
                Members.site(new MemberDialer(List.of(from), "--from-")),
                Members.site(new MemberDialer(List.of(to, to.withUserOf(from)), "--")),
                from);
    }

    @Override
    public void close() {
        source.close();
        target.close();
    }
}
