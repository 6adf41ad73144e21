package io.metastore.cli.tool.connection;

import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.client.grpc.ConnectionOptions.User;
import io.metastore.disk.UserText;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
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

    @Option(
            names = "--password-file",
            paramLabel = "<file>",
            description = "A file with that password. It is read each time the command signs in.")
    private String passwordFile = "";

    private String lastRead = "";

    static UserOptions of(UnaryOperator<String> flags) {
        var options = new UserOptions();
        options.user = flags.apply("user");
        options.password = flags.apply("password");
        options.passwordFile = flags.apply("password-file");
        return options;
    }

    /**
     * Who signs in; empty if no user is given.
     *
     * @throws ToolUsageException if there is no password
     */
    Optional<Supplier<User>> user() {
        if (user.isEmpty()) {
            return Optional.empty();
        }
        if (!passwordFile.isEmpty()) {
            if (!password.isEmpty()) {
                throw new ToolUsageException("use either a password or a file with it");
            }
            return Optional.of(() -> new User(user, read(Path.of(passwordFile))));
        }
        int colon = password.isEmpty() ? user.indexOf(':') : -1;
        if (password.isEmpty() && colon < 0) {
            throw new ToolUsageException("--user needs a password; use --password");
        }
        var known =
                colon < 0
                        ? new User(user, password)
                        : new User(user.substring(0, colon), user.substring(colon + 1));
        return Optional.of(() -> known);
    }

    /** A pipe can be read only once. */
    private synchronized String read(Path file) {
        if (lastRead.isEmpty() || Files.isRegularFile(file)) {
            try (UserText text = UserText.open(file)) {
                lastRead = Objects.requireNonNullElse(text.readLine(), "").replaceFirst("\r$", "");
            } catch (IOException e) {
                throw new ToolFailure("cannot read the password: " + Reasons.of(file, e), e);
            }
        }
        if (lastRead.isEmpty()) {
            throw new ToolFailure("the first line of %s has no password".formatted(file));
        }
        return lastRead;
    }
}
