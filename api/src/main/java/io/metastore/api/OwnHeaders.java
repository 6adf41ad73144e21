package io.metastore.api;

import io.grpc.Metadata;

/** Headers of gRPC calls that etcd does not know. */
public final class OwnHeaders {
    /**
     * With any value: a standby answers linearizable reads from its own state, and the streams of a
     * primary outlast its demotion. A switch reads the last changes in this way.
     */
    public static final Metadata.Key<String> ACCEPT_STANDBY =
            Metadata.Key.of("metastore-accept-standby", Metadata.ASCII_STRING_MARSHALLER);

    /** The name of the tenant in which the administrator of a cluster wants to act. */
    public static final Metadata.Key<String> TENANT =
            Metadata.Key.of("metastore-tenant", Metadata.ASCII_STRING_MARSHALLER);

    /**
     * May stand before the name of the service in a call with {@link #TENANT}. A server that knows
     * no tenants would ignore the header and change its own keys, but it rejects such a name.
     */
    public static final String TENANT_SERVICE = "tenant.";

    /** With any value: a snapshot of the tenant "default" leaves the other tenants out. */
    public static final Metadata.Key<String> ONE_TENANT =
            Metadata.Key.of("metastore-one-tenant", Metadata.ASCII_STRING_MARSHALLER);

    private OwnHeaders() {}
}
