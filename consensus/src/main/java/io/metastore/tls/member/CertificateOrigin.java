package io.metastore.tls.member;

import io.metastore.tls.CertificateNames;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Whether a client may use its certificate from its address. The rule is that of etcd: the address
 * or a host name with this address must be in the certificate, unless it has neither. Looks up
 * names, which may take seconds.
 */
public final class CertificateOrigin {
    private final Names names;

    /** A name service. */
    interface Names {
        /** All addresses of a name, none if it is not known. */
        List<InetAddress> addresses(String name);

        /** The name of an address, or the address itself if it has none. */
        String name(InetAddress address);
    }

    public CertificateOrigin() {
        this(new SystemNames());
    }

    CertificateOrigin(Names names) {
        this.names = names;
    }

    /** Blocks while names are looked up. */
    public boolean allows(X509Certificate certificate, InetAddress client) {
        List<String> hosts = CertificateNames.hosts(certificate);
        return hosts.isEmpty()
                || CertificateNames.isFor(certificate, NetUtil.toAddressString(client))
                || hosts.stream().anyMatch(host -> belongs(host, client))
                || covered(hosts, client);
    }

    private boolean belongs(String host, InetAddress client) {
        return !host.startsWith("*.")
                && !NetUtil.isValidIpV4Address(host)
                && !NetUtil.isValidIpV6Address(host)
                && names.addresses(host).contains(client);
    }

    /** Unlike for servers, a wildcard stands for any number of labels. */
    private boolean covered(List<String> hosts, InetAddress client) {
        List<String> domains =
                hosts.stream()
                        .filter(host -> host.startsWith("*."))
                        .map(host -> host.substring(1).toLowerCase(Locale.ROOT))
                        .toList();
        if (domains.isEmpty()) {
            return false;
        }
        String name = names.name(client).toLowerCase(Locale.ROOT);
        return domains.stream().anyMatch(name::endsWith);
    }

    private static final class SystemNames implements Names {
        @Override
        public List<InetAddress> addresses(String name) {
            try {
                return Arrays.asList(InetAddress.getAllByName(name));
            } catch (UnknownHostException e) {
                return List.of();
            }
        }

        /** The system verifies that the name has this address. */
        @Override
        public String name(InetAddress address) {
            return address.getCanonicalHostName();
        }
    }
}
