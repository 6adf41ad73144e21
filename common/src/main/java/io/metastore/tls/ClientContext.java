package io.metastore.tls;

import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prepares connections to servers. */
public final class ClientContext {
    static {
        EmptyProvider.install();
    }

    private ClientContext() {}

    /**
     * Reads the files once. For programs that end soon; members read them again.
     *
     * @param identity what the client presents; nothing if empty
     * @throws UnusableCertificateException naming the file that cannot be used
     */
    public static SslContextBuilder builder(Optional<KeyFiles> identity, TrustSettings trust) {
        List<Path> files = new ArrayList<>();
        identity.ifPresent(own -> files.addAll(List.of(own.certificate(), own.key())));
        trust.authorities().ifPresent(files::add);
        FileContents contents = FileContents.read(files);
        return builder(
                identity.map(own -> Identity.of(own, contents)).orElse(null),
                PeerTrust.of(trust, contents));
    }

    public static SslContextBuilder builder(@Nullable Identity identity, PeerTrust trust) {
        SslContextBuilder builder =
                SslContextBuilder.forClient().sslProvider(SslProvider.JDK).trustManager(trust);
        return identity == null ? builder : builder.keyManager(identity.keyManager());
    }
}
