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

    private OwnHeaders() {}
}
