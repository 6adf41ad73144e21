package io.metastore.cli.tool.agent;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.copy.Dialer;
import io.metastore.copy.Site;
import io.metastore.copy.SystemHost;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The members that the flags of a command name.
 *
 * @param choices the same members with each user that may be right
 * @param flagPrefix how the flags for this cluster begin
 */
public record Members(List<ConnectionOptions> choices, String flagPrefix) implements Dialer {
    private static final Pattern FLAGS =
            Pattern.compile("--(cacert|cert|key|user|password|insecure-skip-tls-verify)\\b");

    /** The cluster of {@code --endpoints}. */
    public static Site site(ConnectionOptions options) {
        return new Members(List.of(options), "--").site();
    }

    public Site site() {
        // Wrong flags and unreadable certificates do not get better by trying again.
        for (int user = 0; user < users(); user++) {
            connect(0, user).close();
        }
        return new Site(new SystemHost(), this);
    }

    @Override
    public List<String> endpoints() {
        return choices.get(0).endpoints().stream().map(Endpoint::toString).toList();
    }

    @Override
    public int users() {
        return choices.size();
    }

    @Override
    public long timeoutMillis() {
        return choices.get(0).commandTimeout().toMillis();
    }

    @Override
    public Link connect(int endpoint, int user) {
        ConnectionOptions options = choices.get(user);
        Connection connection = options.connect(options.endpoints().get(endpoint));
        return new Link() {
            @Override
            public Channel channel() {
                return connection.channel();
            }

            @Override
            public String explain(StatusRuntimeException failure) {
                String reason = String.valueOf(connection.failure(failure).getMessage());
                if (users() > 1 && reason.endsWith(EtcdError.AUTH_FAILED.message())) {
                    return reason
                            + ". A standby has the passwords that its primary had when it last followed; give such a one with --user";
                }
                String own = FLAGS.matcher(reason).replaceAll(flagPrefix + "$1");
                return flagPrefix.equals("--") ? own : own.replace("--endpoints", "--from");
            }

            @Override
            public void close() {
                connection.close();
            }
        };
    }
}
