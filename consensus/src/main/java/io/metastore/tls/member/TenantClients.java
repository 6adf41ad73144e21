package io.metastore.tls.member;

import io.metastore.tls.AuthorityIndex;
import javax.net.ssl.SSLEngine;

/**
 * Which clients the tenants admit, besides those that the settings of the member do. Whoever serves
 * a connection must then find out which tenant it may use.
 *
 * @param withoutCertificates whether a tenant has clients that need no certificate
 */
public record TenantClients(AuthorityIndex authorities, boolean withoutCertificates) {
    public static final TenantClients NONE = new TenantClients(AuthorityIndex.EMPTY, false);

    /** A client that is never asked for its certificate would reach the wrong tenant. */
    void adjust(SSLEngine engine) {
        if (engine.getNeedClientAuth() ? withoutCertificates : !authorities.isEmpty()) {
            engine.setWantClientAuth(true);
        }
    }
}
