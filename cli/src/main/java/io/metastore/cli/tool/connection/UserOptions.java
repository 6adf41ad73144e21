package io.metastore.cli.tool.connection;

import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.cli.tool.ToolUsageException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options for signing in, with etcdctl's names and variables. */
final class UserOptions {
    @Option(
            names = "--user",
            paramLabel = "<name>[:<password>]",
            description = "User to sign in as.")
    private String user = "";

    @Option(
            names = "--password",
            paramLabel = "<password>",
            description = "Password of --user. ETCDCTL_PASSWORD keeps it out of the process list.")
    private String password = "";

    static UserOptions of(String user, String password) {
        var options = new UserOptions();
        options.user = user;
        options.password = password;
        return options;
    }

    /**
     * The request to sign in with; empty if no user is given.
     *
     * @throws ToolUsageException if there is no password
     */
    Optional<AuthenticateRequest> request() {
        if (user.isEmpty()) {
            return Optional.empty();
        }
        int colon = password.isEmpty() ? user.indexOf(':') : -1;
        if (password.isEmpty() && colon < 0) {
            throw new ToolUsageException("--user needs a password; use --password");
        }
        return Optional.of(
                AuthenticateRequest.newBuilder()
                        .setName(colon < 0 ? user : user.substring(0, colon))
                        .setPassword(colon < 0 ? password : user.substring(colon + 1))
                        .build());
    }
}
