package io.metastore.member;

import io.metastore.address.UrlHosts;
import io.metastore.api.EtcdError;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks the peer URLs that clients and other members send. */
public final class PeerUrls {
    private static final Set<String> SCHEMES = Set.of("http", "https");

    private PeerUrls() {}

    /**
     * Returns the URLs as the member list stores them, in ascending order.
     *
     * @throws io.metastore.api.EtcdException if there are none, or one lacks a host or a port
     */
    public static List<String> checked(List<String> urls) {
        if (urls.isEmpty()) {
            throw EtcdError.MEMBER_BAD_URLS.exception();
        }
        List<String> checked = new ArrayList<>();
        for (String url : urls) {
            URI uri = parse(url.strip());
            boolean path = uri.getRawPath() != null && !uri.getRawPath().isEmpty();
            if (uri.getScheme() == null
                    || !SCHEMES.contains(uri.getScheme())
                    || UrlHosts.host(uri).isEmpty()
                    || UrlHosts.port(uri) < 1
                    || path) {
                throw EtcdError.MEMBER_BAD_URLS.exception();
            }
            checked.add(uri.toString());
        }
        return checked.stream().sorted().toList();
    }

    private static URI parse(String url) {
        try {
            return new URI(url);
        } catch (URISyntaxException e) {
            throw EtcdError.MEMBER_BAD_URLS.exception();
        }
    }
}
