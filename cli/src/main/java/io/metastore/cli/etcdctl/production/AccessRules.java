package io.metastore.cli.etcdctl.production;

import static io.metastore.cli.etcdctl.production.Safeguard.CERTIFICATES;
import static io.metastore.cli.etcdctl.production.Safeguard.TLS;
import static io.metastore.cli.etcdctl.production.Safeguard.USERS;

import java.util.List;

/**
 * The safeguards that decide who may connect, for etcd and MetaStore alike. Each of them can lock
 * out clients, and no request lists all clients. So a remedy prepares the clients first, and closes
 * the old way last.
 */
record AccessRules(Findings findings, KubernetesUse kubernetes) {
    /** More than the 14 days of the alert, so that a cluster that passes has none soon after. */
    private static final int CERTIFICATE_DAYS_MIN = 21;

    private static final String OPEN = "Every client may read and change everything.";
    private static final String ENABLE =
            " Only then run \"metastore user add root\" and \"metastore auth enable\", which locks out every client without a user.";

    /**
     * Checks a cluster whose authentication is off.
     *
     * @param certified whether the members demand a certificate of each client
     */
    void checkWithoutUsers(boolean certified) {
        if (kubernetes.isPresent() && certified) {
            findings.note(
                    USERS,
                    "Client certificates protect this store of Kubernetes, and each gives full access. Leave authentication off: it locks out the API server, unless its certificate names a user with the role root (with kubeadm, kube-apiserver-etcd-client).");
        } else if (kubernetes.isPresent()) {
            findings.add(
                    USERS,
                    OPEN,
                    "Leave authentication off, because Kubernetes cannot send a password. First give each API server (--etcd-certfile, --etcd-keyfile) and every other client a certificate and an https URL. Only then set trusted-ca-file and client-cert-auth, on one member at a time.");
        } else if (certified) {
            findings.add(
                    USERS,
                    "Every client with a certificate may read and change everything.",
                    "If that is intended, use --skip users. Otherwise, make sure that all members have client-cert-auth. For the common name of each client's certificate, also your own, run \"metastore user add NAME --no-password\" and \"metastore user grant-role NAME root\", or grant a narrower role."
                            + ENABLE);
        } else {
            findings.add(
                    USERS,
                    OPEN,
                    "For each client, also a backup agent, run \"metastore user add NAME\" and \"metastore user grant-role NAME root\", or grant a narrower role, and give the client its password."
                            + ENABLE);
        }
    }

    void plainClients(String member) {
        String clients =
                kubernetes.isPresent()
                        ? "each API server (--etcd-servers, --etcd-cafile) and all other clients"
                        : "all clients";
        findings.add(
                TLS,
                List.of(member),
                "Clients can connect without TLS.",
                "Add an https URL on another port, and move %s to it. Only then remove the http URL (docs/running/security.md)."
                        .formatted(clients));
    }

    void plainPeers(String member) {
        findings.add(
                TLS,
                List.of(member),
                "Members can connect without TLS.",
                "Let all members listen on a second port with https, and change their peer URLs one at a time. Only then remove the http URLs (docs/running/security.md).");
    }

    /**
     * @param members those that have the certificate; empty for that of this command
     */
    void checkCertificate(List<String> members, String name, long daysLeft) {
        String how =
                kubernetes.isPresent()
                        ? "If kubeadm has issued it, see \"kubeadm certs check-expiration\" on each node."
                        : "For one of MetaStore's own CA, see docs/running/security.md.";
        checkExpiry(
                members,
                name,
                daysLeft,
                "Renew it with the same CA, name and hosts, wherever it is used. " + how);
    }

    void checkAuthority(String member, String name, long daysLeft) {
        checkExpiry(
                List.of(member),
                name,
                daysLeft,
                "Let all members and clients trust a new CA beside it, and renew their certificates with that. Only then remove the old one.");
    }

    private void checkExpiry(List<String> members, String name, long daysLeft, String remedy) {
        if (daysLeft < CERTIFICATE_DAYS_MIN) {
            String when =
                    daysLeft < 0
                            ? "has expired"
                            : "expires within %d day%s"
                                    .formatted(daysLeft + 1, daysLeft == 0 ? "" : "s");
            findings.add(CERTIFICATES, members, "%s %s.".formatted(name, when), remedy);
        }
    }
}
