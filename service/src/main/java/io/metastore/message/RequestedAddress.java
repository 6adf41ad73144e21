package io.metastore.message;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;

/**
 * The host and the port that a client has asked for. The router of Vert.x drops the ports 443 and
 * 80 from a request, and these are the usual ones of a balancer. Event loop.
 */
public final class RequestedAddress {
    private static final AttributeKey<String> SENT =
            AttributeKey.valueOf(RequestedAddress.class.getName());

    private RequestedAddress() {}

    /** Notes the {@code :authority} of a connection's latest request. */
    public static void sent(Channel channel, CharSequence authority) {
        channel.attr(SENT).set(authority.toString());
    }

    /** Some clients of gRPC send no port, whichever they use. The result then has none either. */
    public static String ofGrpc(HttpServerRequest request) {
        String sent = VertxInternals.channel(request).attr(SENT).get();
        return sent == null ? "" : sent;
    }

    /** Clients of HTTP leave out only the standard port. Empty if the request names no host. */
    public static String ofHttp(HttpServerRequest request) {
        HostAndPort asked = request.authority();
        if (asked == null) {
            return "";
        }
        if (asked.port() >= 0) {
            return asked.host() + ":" + asked.port();
        }
        return asked.host() + (ClientTls.isOn(request) ? ":443" : ":80");
    }
}
