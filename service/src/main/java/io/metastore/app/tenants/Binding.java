package io.metastore.app.tenants;

import io.metastore.command.TenantRecord;
import io.metastore.connection.RequestedHost;
import io.metastore.message.ClientTls;
import io.metastore.node.Tenant;
import io.metastore.node.tenancy.TenantTrust;
import io.metastore.tenant.Register;
import io.metastore.tenant.TenantChoice;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** A connection and its tenant. Event loop of the connection. */
final class Binding {
    private static final AttributeKey<Binding> KEY = AttributeKey.valueOf(Binding.class.getName());

    /** Before there are tenants, the handshake has admitted only clients of the cluster. */
    private static final TenantChoice OF_CLUSTER = new TenantChoice(Set.of(), true);

    /**
     * What the socket and the handshake say. No request can change it.
     *
     * @param session has the chain of the client's certificate; null without TLS
     * @param hostName empty if the handshake has none
     * @param vouched who vouches for the certificate
     */
    record Handshake(@Nullable SSLSession session, String hostName, TenantChoice vouched) {}

    private final Channel channel;
    private final TenantTrust trust;
    private final Handshake handshake;
    private int tenant = TenantChoice.NONE;

    /** The choice holds as long as these two are the same. */
    private @Nullable Register register;

    private String host = "";

    private Binding(Channel channel, TenantTrust trust, Register register) {
        this.channel = channel;
        this.trust = trust;
        SSLSession session = ClientTls.session(channel);
        TenantChoice vouched = register.isUsed() ? trust.of(session) : OF_CLUSTER;
        handshake = new Handshake(session, plain(ClientTls.serverName(channel)), vouched);
    }

    /** Null if the connection has lost its handlers, and would pass for one without TLS. */
    static @Nullable Binding of(Channel channel, TenantTrust trust, Register register) {
        Binding binding = channel.attr(KEY).get();
        if (binding == null && channel.isOpen()) {
            binding = new Binding(channel, trust, register);
            channel.attr(KEY).set(binding);
        }
        return binding;
    }

    /** In small letters, and without the dot that makes a name absolute. */
    static String plain(String host) {
        return (host.endsWith(".") ? host.substring(0, host.length() - 1) : host)
                .toLowerCase(Locale.ROOT);
    }

    boolean isBound() {
        return tenant != TenantChoice.NONE;
    }

    String hostName() {
        return handshake.hostName();
    }

    /** The host names of the handshake and of a request. */
    List<String> names(String requested) {
        return List.of(handshake.hostName(), plain(requested));
    }

    /** The number of a request's tenant, or {@link TenantChoice#NONE}. */
    int choose(Register now, String requested) {
        if (now.equals(register) && requested.equals(host)) {
            return tenant;
        }
        int chosen = handshake.vouched().among(now, names(requested));
        boolean mayHaveMeantOne =
                requested.equals(RequestedHost.UNREADABLE)
                        && handshake.hostName().isEmpty()
                        && now.hasHosts();
        return chosen == 0 && mayHaveMeantOne ? TenantChoice.NONE : chosen;
    }

    /**
     * Whether a request needs a connection of its own. A browser uses one for all names that have
     * the same address and certificate, and some of those may belong to other clusters.
     */
    boolean isMisdirected(Register now, String requested, int chosen) {
        if (isBound() && chosen != tenant) {
            return true;
        }
        String first = handshake.hostName().isEmpty() ? plain(host) : handshake.hostName();
        String name = plain(requested);
        TenantRecord meant = now.atHost(first);
        return meant != null
                && !name.equals(first)
                && !meant.getHostsList().contains(name)
                && !trust.isOfMembers(name);
    }

    /** Whether the connection has another tenant already. */
    boolean excludes(int chosen) {
        return isBound() && chosen != tenant;
    }

    /** Lets the certificate name a user only if this tenant trusts its authority. */
    void bind(Tenant chosen, Register now, String requested) {
        SSLSession session = handshake.session();
        if (!isBound()
                && session != null
                && (chosen.isDefault()
                        ? handshake.vouched().ofCluster()
                        : handshake.vouched().isTrustedBy(chosen.record()))) {
            ClientTls.trust(channel, session);
        }
        tenant = chosen.number();
        register = now;
        host = requested;
    }
}
