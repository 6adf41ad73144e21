package io.metastore.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** Encrypted connections, for which both sides present a certificate. */
public record TlsSpec(
        @JsonPropertyDescription(
                        "Issuer of cert-manager for all certificates (default: an authority that the"
                                + " operator creates for this cluster).")
                @Nullable Issuer issuer,
        @JsonPropertyDescription(
                        "With an issuer: Cluster accepts only client certificates for this cluster,"
                                + " Issuer all of the issuer's authority. Default: Cluster, but a"
                                + " running cluster first gives its clients 30 days to load such"
                                + " certificates.")
                @Nullable ClientScope clients,
        @JsonPropertyDescription("Replaces the operator's CA. Not for an issuer.")
                @Nullable CaSpec ca) {}
