package io.metastore.cli.tool.standby;

import io.metastore.cli.flags.Arguments;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.agent.Members;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.cli.tool.connection.MemberDialer;
import io.metastore.copy.Site;
import java.util.List;

/**
 * The cluster that has the data, and the one that copies it.
 *
 * @param from the flags of the source
 * @param to those of the target
 */
record Sites(Site source, Site target, ConnectionOptions from, ConnectionOptions to)
        implements AutoCloseable {
    static Sites of(Arguments flags) {
        ConnectionOptions given = ConnectionOptions.of(flags);
        ConnectionOptions from = SourceOptions.source(flags, given);
        return of(from, SourceOptions.target(flags, given));
    }

    /** The same tenant in both clusters. */
    Sites inTenant(String name) {
        return of(from.inTenant(name), to.inTenant(name));
    }

    /** Says that the tenants of the target stay what they are. */
    static void noteTenants(Site target, ConnectionOptions options, Console console) {
        long standbys =
                options.tenant().isEmpty()
                        ? target.tenants(true).stream()
                                .filter(tenant -> !tenant.getMode().equals("primary"))
                                .count()
                        : 0;
        if (standbys > 0) {
            console.error(
                    "warning: this concerns only the tenant default. %d other tenants are standbys there; repeat the command for each, with its name (docs/tenants.md)"
                            .formatted(standbys));
        }
    }

    private static Sites of(ConnectionOptions from, ConnectionOptions to) {
        // A standby has the users of its primary, from the first copy on.
        return new Sites(
                Members.site(new MemberDialer(List.of(from), "--from-")),
                Members.site(new MemberDialer(List.of(to, to.withUserOf(from)), "--")),
                from,
                to);
    }

    @Override
    public void close() {
        source.close();
        target.close();
    }
}
