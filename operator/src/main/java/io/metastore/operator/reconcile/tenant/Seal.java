package io.metastore.operator.reconcile.tenant;

import io.metastore.api.tenant.TenantInfo;
import io.metastore.operator.certificate.Authority;
import io.metastore.operator.certificate.Issued;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Optional;

/**
 * Says whose data a retained tenant has.
 *
 * <p>A tenant is named after its namespace, and a later namespace of that name may belong to other
 * people. So a tenant whose access ends gets a CA with the UID of its namespace in the subject.
 * Nobody has the key, so that CA admits no client. As a setting of the tenant, it goes along into
 * backups, standbys and other clusters of a pool.
 *
 * @param namespaceUid {@link #UNKNOWN} if the operator could not read it
 */
record Seal(String namespaceUid) {
    static final String UNKNOWN = "unknown";

    private static final String NAME = "retained for namespace ";
    private static final String SUBJECT = "CN=" + NAME;

    static Optional<Seal> on(TenantInfo tenant) {
        return tenant.getSettings().getAuthorities().getValuesList().stream()
                .flatMap(pem -> in(new Issued(pem, "").parse()).stream())
                .findFirst();
    }

    static Optional<Seal> in(X509Certificate authority) {
        return Optional.of(authority.getSubjectX500Principal().getName())
                .filter(subject -> subject.startsWith(SUBJECT))
                .map(subject -> new Seal(subject.substring(SUBJECT.length())));
    }

    /** A new CA, in PEM format. */
    String certificate(Clock clock) {
        return Authority.create(NAME + namespaceUid, clock).own().certificate();
    }

    boolean hasSameOwnerAs(Seal other) {
        return equals(other) && !namespaceUid.equals(UNKNOWN);
    }
}
