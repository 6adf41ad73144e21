package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives a member list the addresses at which one client reaches its tenant. Clients replace their
 * endpoints by this list, and the members' own addresses may lead to another tenant, or lie behind
 * a balancer. What the client says here changes nothing but its own response.
 */
final class TenantUrls {
    private static final Pattern URL =
            Pattern.compile("(https?://)(\\[.*]|[^:/]*)((?::[0-9]+)?)(.*)");

    /**
     * Addresses and names that may stand for a single member, and the mark of an unreadable name.
     */
    private static final Pattern NO_SHARED_NAME =
            Pattern.compile("[0-9.]*|\\[.*|localhost|.*\\.invalid");

    private TenantUrls() {}

    /**
     * The members without peer URLs, for a client that has asked for this host and port. Either may
     * be missing.
     */
    static List<Member> shown(List<Member> members, List<String> tenantHosts, String authority) {
        String askedHost = authority.replaceFirst(":[0-9]+$", "");
        String askedPort = authority.substring(askedHost.length());
        String name = askedHost.toLowerCase(Locale.ROOT);
        List<Matcher> own =
                members.stream()
                        .flatMap(member -> member.getClientURLsList().stream())
                        .map(URL::matcher)
                        .filter(Matcher::matches)
                        .toList();
        // A port that no member has is that of a balancer.
        boolean balanced =
                !askedPort.isEmpty()
                        && own.stream().noneMatch(url -> url.group(3).equals(askedPort));
        boolean shared =
                !NO_SHARED_NAME.matcher(name).matches()
                        && own.stream().noneMatch(url -> url.group(2).equalsIgnoreCase(name));
        String host;
        if (shared || tenantHosts.contains(name)) {
            host = name;
        } else if (!tenantHosts.isEmpty()) {
            host = tenantHosts.get(0);
        } else {
            host = balanced ? name : "";
        }
        return members.stream().map(member -> at(member, host, balanced ? askedPort : "")).toList();
    }

    private static Member at(Member member, String host, String port) {
        List<String> urls =
                member.getClientURLsList().stream()
                        .map(url -> at(url, host, port))
                        .distinct()
                        .toList();
        return member.toBuilder().clearPeerURLs().clearClientURLs().addAllClientURLs(urls).build();
    }

    /** An empty host or port leaves that of the URL. */
    private static String at(String url, String host, String port) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            return url;
        }
        return parts.group(1)
                + (host.isEmpty() ? parts.group(2) : host)
                + (port.isEmpty() ? parts.group(3) : port)
                + parts.group(4);
    }
}
