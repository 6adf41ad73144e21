package io.metastore.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.util.Base64;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections through one HTTP proxy. With TLS, all headers of a request go to the store, so
 * the proxy's password can only be given when Java asks an authenticator for it. Java reuses only
 * connections that have the same authenticator. Any thread.
 */
final class StoreProxy extends Authenticator {
    /** Java would repeat a wrong password twenty times for one request, which locks accounts. */
    private static final ThreadLocal<Boolean> ANSWERED = ThreadLocal.withInitial(() -> false);

    private final ProxySetting setting;

    StoreProxy(ProxySetting setting) {
        this.setting = setting;
    }

    /** The calling thread must also send the request. */
    HttpURLConnection open(URI address) throws IOException {
        var via = InetSocketAddress.createUnresolved(setting.host(), setting.port());
        var connection =
                (HttpURLConnection) address.toURL().openConnection(new Proxy(Proxy.Type.HTTP, via));
        if (setting.user().isEmpty()) {
            return connection;
        }
        if (connection instanceof HttpsURLConnection) {
            ANSWERED.remove();
            connection.setAuthenticator(this);
        } else {
            byte[] user = (setting.user() + ":" + setting.password()).getBytes(UTF_8);
            connection.setRequestProperty(
                    "Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(user));
        }
        return connection;
    }

    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
        if (getRequestorType() != RequestorType.PROXY || ANSWERED.get()) {
            return null;
        }
        ANSWERED.set(true);
        return new PasswordAuthentication(setting.user(), setting.password().toCharArray());
    }
}
