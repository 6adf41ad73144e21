package io.metastore.tls;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Which certificates of the other side are accepted.
 *
 * @param authorities a file with the certificates of trusted authorities; those of the system if
 *     empty
 * @param revocations a file with revocation lists; none if empty
 * @param names names of which a certificate must have one
 * @param fromClients whether clients must present a certificate; with own authorities, they must in
 *     any case
 * @param anyServer whether servers are not verified
 */
public record TrustSettings(
        Optional<Path> authorities,
        Optional<Path> revocations,
        AllowedNames names,
        boolean fromClients,
        boolean anyServer) {
    /** Trusts the authorities of the system and asks clients for nothing. */
    public static final TrustSettings SYSTEM =
            new TrustSettings(Optional.empty(), Optional.empty(), AllowedNames.ALL, false, false);

    public TrustSettings {
        fromClients |= authorities.isPresent();
    }

    /** Trusts the authorities in a file, and asks clients for a certificate of one of them. */
    public static TrustSettings in(Path authorities) {
        return new TrustSettings(
                Optional.of(authorities), Optional.empty(), AllowedNames.ALL, true, false);
    }
}
