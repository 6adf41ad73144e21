package io.metastore.cli.tool.connection;

import io.grpc.netty.GrpcSslContexts;
import io.metastore.cli.flags.GoBoolean;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.tls.AllowedNames;
import io.metastore.tls.ClientContext;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.TrustSettings;
import io.metastore.tls.UnusableCertificateException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for connections with TLS, with etcdctl's names and variables. */
final class TlsOptions {
    @Option(
            names = "--cacert",
            paramLabel = "<file>",
            description = "Verify members with these authorities, not with those of the system.")
    private @Nullable Path authorities;

    @Option(
            names = "--cert",
            paramLabel = "<file>",
            description = "Certificate to present to members.")
    private @Nullable Path certificate;

    @Option(names = "--key", paramLabel = "<file>", description = "Private key of --cert.")
    private @Nullable Path key;

    @Option(
            names = "--insecure-skip-tls-verify",
            description = "Use TLS, but do not verify members. Only for tests.")
    private boolean anyServer;

    @Option(
            names = "--insecure-transport",
            arity = "0..1",
            paramLabel = "<bool>",
            defaultValue = "true",
            fallbackValue = "true",
            description = "Connect without TLS if an endpoint has no scheme (true).")
    private boolean plain = true;

    private @Nullable SslContext context;

    /** When the files of the context were last changed. */
    private List<Long> changed = List.of();

    /** The options of a command that reads its flags itself. */
    static TlsOptions of(UnaryOperator<String> flags) {
        var options = new TlsOptions();
        options.authorities = file(flags.apply("cacert"));
        options.certificate = file(flags.apply("cert"));
        options.key = file(flags.apply("key"));
        options.anyServer = GoBoolean.parse(flags.apply("insecure-skip-tls-verify"));
        options.plain = GoBoolean.parse(flags.apply("insecure-transport"));
        return options;
    }

    private static @Nullable Path file(String name) {
        return name.isEmpty() ? null : Path.of(name);
    }

    /** Whether endpoints without a scheme are meant to use TLS. */
    boolean areGiven() {
        return !plain || anyServer || authorities != null || certificate != null || key != null;
    }

    boolean hasCertificate() {
        return certificate != null;
    }

    /**
     * The context for all connections of the command. It is made again when a file has changed,
     * because a command can run longer than its certificate is valid.
     *
     * @throws ToolFailure if a file cannot be used
     */
    synchronized SslContext context() {
        // A pipe can be read only once.
        List<Long> times =
                Stream.of(authorities, certificate, key)
                        .filter(file -> file != null && Files.isRegularFile(file))
                        .map(file -> file.toFile().lastModified())
                        .toList();
        if (context == null || !times.equals(changed)) {
            try {
                var builder = ClientContext.builder(identity(), trust());
                context = GrpcSslContexts.configure(builder, SslProvider.JDK).build();
                changed = times;
            } catch (UnusableCertificateException | SSLException e) {
                throw new ToolFailure(String.valueOf(e.getMessage()), e);
            }
        }
        return context;
    }

    private Optional<KeyFiles> identity() {
        if (certificate == null && key == null) {
            return Optional.empty();
        }
        if (certificate == null || key == null) {
            throw new ToolUsageException("--cert and --key must be used together");
        }
        return Optional.of(new KeyFiles(certificate, key));
    }

    private TrustSettings trust() {
        return new TrustSettings(
                Optional.ofNullable(authorities),
                Optional.empty(),
                AllowedNames.ALL,
                false,
                anyServer);
    }
}
