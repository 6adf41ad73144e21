package io.metastore.tls;

import io.netty.util.NetUtil;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import javax.naming.InvalidNameException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** Reads the names in certificates. */
public final class CertificateNames {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    /** Where a session keeps the common name, because it is asked for with each request. */
    private static final String COMMON_NAME = CertificateNames.class.getName();

    private CertificateNames() {}

    /**
     * The common name of the verified certificate that the other side presented on a connection.
     * Any thread; cheap enough for each request.
     *
     * @return an empty text if there is no certificate, or if it has no common name
     */
    public static String ofPeer(SSLSession session) {
        if (session.getValue(COMMON_NAME) instanceof String known) {
            return known;
        }
        String name;
        try {
            name = commonName((X509Certificate) session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException withoutCertificate) {
            name = "";
        }
        session.putValue(COMMON_NAME, name);
        return name;
    }

    /** The common name of the subject, the last one if there are several, or an empty text. */
    public static String commonName(X509Certificate certificate) {
        String name = "";
        try {
            for (Rdn part :
                    new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                Attribute common = part.toAttributes().get("CN");
                name = common != null && common.get() instanceof String text ? text : name;
            }
        } catch (InvalidNameException malformed) {
            return "";
        } catch (NamingException e) {
            throw new IllegalStateException("an attribute in memory cannot be read", e);
        }
        return name;
    }

    /** Whether the certificate was issued for a host name or IP address. Ignores common names. */
    public static boolean isFor(X509Certificate certificate, String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        return alternativeNames(certificate).stream()
                .anyMatch(name -> address == null ? isHost(name, host) : isAddress(name, address));
    }

    private static boolean isHost(List<?> name, String host) {
        return name.get(0).equals(DNS_NAME) && matches((String) name.get(1), host);
    }

    private static boolean isAddress(List<?> name, byte[] address) {
        return name.get(0).equals(IP_ADDRESS)
                && Arrays.equals(
                        address, NetUtil.createByteArrayFromIpAddressString((String) name.get(1)));
    }

    /** All host names and IP addresses that the certificate was issued for. */
    public static List<String> hosts(X509Certificate certificate) {
        return alternativeNames(certificate).stream()
                .filter(name -> name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
                .map(name -> (String) name.get(1))
                .toList();
    }

    /** The host names that the certificate was issued for. */
    static List<String> hostNames(X509Certificate certificate) {
        return alternativeNames(certificate).stream()
                .filter(name -> name.get(0).equals(DNS_NAME))
                .map(name -> (String) name.get(1))
                .toList();
    }

    private static Collection<List<?>> alternativeNames(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null ? List.of() : names;
        } catch (CertificateParsingException malformed) {
            return List.of();
        }
    }

    /** A wildcard stands for exactly one label, the first. */
    private static boolean matches(String pattern, String host) {
        String wanted = host.toLowerCase(Locale.ROOT);
        String given = pattern.toLowerCase(Locale.ROOT);
        if (!given.startsWith("*.")) {
            return given.equals(wanted);
        }
        int dot = wanted.indexOf('.');
        return dot > 0 && given.substring(1).equals(wanted.substring(dot));
    }
}
