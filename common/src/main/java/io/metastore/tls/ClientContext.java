package io.metastore.tls;

import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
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
        Loaded loaded = load(identity, trust);
        return builder(loaded.identity(), loaded.trust());
    }

    /** What the files of a client contain. */
    public record Loaded(@Nullable Identity identity, PeerTrust trust) {}

    /** Makes the next handshakes full ones. One that resumes a session checks no date. */
    public static void forgetSessions(SSLSessionContext sessions) {
        for (byte[] id : Collections.list(sessions.getIds())) {
            Optional.ofNullable(sessions.getSession(id)).ifPresent(SSLSession::invalidate);
        }
    }

    /**
     * @throws UnusableCertificateException naming the file that cannot be used
     */
    public static Loaded load(Optional<KeyFiles> identity, TrustSettings trust) {
        List<Path> files = new ArrayList<>();
        identity.ifPresent(own -> files.addAll(List.of(own.certificate(), own.key())));
        trust.authorities().ifPresent(files::add);
        FileContents contents = FileContents.read(files);
        return new Loaded(
                identity.map(own -> Identity.of(own, contents)).orElse(null),
                PeerTrust.of(trust, contents));
    }

    public static SslContextBuilder builder(@Nullable Identity identity, PeerTrust trust) {
        SslContextBuilder builder =
                SslContextBuilder.forClient().sslProvider(SslProvider.JDK).trustManager(trust);
        return identity == null ? builder : builder.keyManager(identity.keyManager());
    }
}
