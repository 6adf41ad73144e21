package io.metastore.cli.tool.agent;

import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.cli.tool.connection.MemberDialer;
import io.metastore.copy.Site;
import io.metastore.copy.SystemHost;

/** The clusters that the flags of a command name. */
public final class Members {
    private Members() {}

    /** The cluster of {@code --endpoints}. */
    public static Site site(ConnectionOptions options) {
        return site(MemberDialer.of(options));
    }

    public static Site site(MemberDialer dialer) {
        return new Site(new SystemHost(), dialer.checked());
    }
}
