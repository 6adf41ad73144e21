package io.metastore.tls.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tls.AuthorityIndex;
import io.metastore.tls.Identity;
import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which authorities of tenants have issued a certificate. */
class AuthorityIndexTest {
    private static List<X509Certificate> issuers(
            List<X509Certificate> chain, Identity... authorities) {
        return new AuthorityIndex(Stream.of(authorities).map(Identity::certificate).toList())
                .issuersOf(chain);
    }

    private static Draft client() throws Exception {
        return new Draft("client", List.of());
    }

    @Test
    void namesakes_are_told_apart_by_their_keys() throws Exception {
        Duration day = Duration.ofDays(1);
        var named = CertificateAuthority.create("etcd-ca", day, Clock.systemUTC());
        Identity other = CertificateAuthority.create("etcd-ca", day, Clock.systemUTC()).identity();
        Identity plain = Draft.authority("etcd-ca").bySelf();
        Identity[] all = {named.identity(), other, plain};

        assertThat(issuers(named.issue(CertificateProfile.client("client", day)).chain(), all))
                .containsExactly(named.identity().certificate());
        assertThat(issuers(client().by(plain).chain(), all)).containsExactly(plain.certificate());
        assertThat(issuers(client().by(Draft.authority("etcd-ca").bySelf()).chain(), all))
                .isEmpty();
    }

    @Test
    void a_chain_leads_to_the_root_and_to_the_intermediate_but_not_to_its_sibling()
            throws Exception {
        Identity root = Draft.authority("root").bySelf();
        Identity middle = Draft.authority("middle").by(root);
        Identity sibling = Draft.authority("sibling").by(root);
        List<X509Certificate> chain = client().by(middle).chain();

        assertThat(issuers(chain, root, middle, sibling))
                .containsExactly(middle.certificate(), root.certificate());
        assertThat(issuers(chain.subList(0, 1), root, middle, sibling))
                .containsExactly(middle.certificate());
    }

    @Test
    void an_expired_certificate_breaks_the_chain() throws Exception {
        Identity root = Draft.authority("root").bySelf();

        assertThat(issuers(client().expired().by(root).chain(), root)).isEmpty();
        assertThat(issuers(client().by(Draft.authority("old").expired().by(root)).chain(), root))
                .isEmpty();
    }

    @Test
    void a_certificate_that_is_only_appended_or_is_no_authority_proves_nothing() throws Exception {
        Identity own = Draft.authority("own").bySelf();
        Identity other = Draft.authority("other").bySelf();
        List<X509Certificate> mixed = new ArrayList<>(client().by(own).chain());
        mixed.addAll(client().by(other).chain());

        assertThat(issuers(mixed, own, other)).containsExactly(own.certificate());
        assertThat(issuers(client().by(client().by(own)).chain(), own)).isEmpty();
    }
}
