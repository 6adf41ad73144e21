package io.metastore.settings;

/** The rows of the settings table about security, discovery and etcd's own inner workings. */
final class StartingRows {
    private StartingRows() {}

    static final String ROWS =
            """
            # SECURITY
            cert-file|path||EFFECTIVE|TLS certificate for client URLs with https, in PEM format. New files are used without a restart.
            key-file|path||EFFECTIVE|Private key of cert-file.
            client-cert-file|path||ACCEPTED|The member never connects to itself.
            client-key-file|path||ACCEPTED|The member never connects to itself.
            client-cert-auth|bool|false|EFFECTIVE|Requires client certificates, from the authorities of the system unless trusted-ca-file is given. With authentication, a client without a token acts as the user that its certificate names.
            trusted-ca-file|path||EFFECTIVE|Certificate authorities for client certificates. Clients must then present one.
            client-crl-file|path||EFFECTIVE|Revocation list for client certificates, in PEM or DER format.
            client-cert-allowed-hostname|list||EFFECTIVE|Allowed host names in client certificates, separated by commas.
            auto-tls|bool|false|EFFECTIVE|Uses TLS with a self-signed certificate for client connections.
            peer-cert-file|path||EFFECTIVE|TLS certificate for peer URLs with https, in PEM format. New files are used without a restart.
            peer-key-file|path||EFFECTIVE|Private key of peer-cert-file.
            peer-client-cert-file|path||EFFECTIVE|TLS certificate that this member presents when it connects to other members.
            peer-client-key-file|path||EFFECTIVE|Private key of peer-client-cert-file.
            peer-client-cert-auth|bool|false|EFFECTIVE|Requires certificates from other members, from the authorities of the system unless peer-trusted-ca-file is given.
            peer-trusted-ca-file|path||EFFECTIVE|Certificate authorities for peer certificates. Other members must then present one.
            peer-crl-file|path||EFFECTIVE|Revocation list for peer certificates, in PEM or DER format.
            peer-cert-allowed-cn|list||EFFECTIVE|Allowed common names in peer certificates, separated by commas.
            peer-cert-allowed-hostname|list||EFFECTIVE|Allowed host names in peer certificates, separated by commas.
            peer-auto-tls|bool|false|EFFECTIVE|Uses TLS with self-signed certificates between members. Nobody can verify them.
            peer-skip-client-san-verification|bool|true|EFFECTIVE|If false, rejects members that connect from an address that their certificate does not name. The default differs from etcd, see [Addresses](#addresses).
            self-signed-cert-validity|int 1|1|EFFECTIVE|Validity of self-signed certificates in years.
            cipher-suites|list||EFFECTIVE|Allowed cipher suites of TLS 1.2, separated by commas. Default: those of the JVM.
            tls-min-version|choice TLS1.2/TLS1.3|TLS1.2|EFFECTIVE|Minimum TLS version.
            tls-max-version|choice TLS1.2/TLS1.3||EFFECTIVE|Maximum TLS version.
            # AUTH
            auth-token|text|simple|EFFECTIVE|Type of authentication token: simple, or jwt with its options, such as jwt,priv-key=jwt.pem,sign-method=RS256,ttl=5m.
            auth-token-ttl|int 0 2147483647|300|EFFECTIVE|Seconds that a simple token stays valid after its last use; 0 means the default.
            bcrypt-cost|int 0|10|EFFECTIVE|Cost factor for hashing passwords, from 4 to 31. Any other value means the default.
            # DISCOVERY
            discovery|text||BLOCKED|URL of the v2 discovery service, which etcd has removed.
            discovery-token|text||BLOCKED|Token of the cluster at the discovery service.
            discovery-endpoints|list||BLOCKED|Endpoints of the discovery service.
            discovery-srv|text||EFFECTIVE|DNS domain whose SRV records _etcd-server-ssl._tcp and _etcd-server._tcp name the members at the first start, in place of initial-cluster.
            discovery-srv-name|text||EFFECTIVE|Suffix for the name of the SRV records, such as blue for _etcd-server-blue._tcp.
            discovery-dial-timeout|duration|2s|ACCEPTED|Timeout for connecting to the discovery service.
            discovery-request-timeout|duration|5s|ACCEPTED|Timeout for requests to the discovery service.
            discovery-keepalive-time|duration|2s|ACCEPTED|Time between pings to the discovery service.
            discovery-keepalive-timeout|duration|6s|ACCEPTED|Timeout for a ping to the discovery service.
            discovery-insecure-transport|bool|true|ACCEPTED|Connects to the discovery service without TLS.
            discovery-insecure-skip-tls-verify|bool|false|BLOCKED|Does not verify the discovery service's certificate.
            discovery-cert|path||BLOCKED|TLS client certificate for the discovery service.
            discovery-key|path||BLOCKED|Private key of discovery-cert.
            discovery-cacert|path||BLOCKED|Certificate authorities for the discovery service's certificate.
            discovery-user|text||BLOCKED|User name at the discovery service.
            discovery-password|text||BLOCKED|Password at the discovery service.
            discovery-fallback|choice exit/proxy|exit|ACCEPTED|What etcd did when v2 discovery failed.
            discovery-proxy|text||BLOCKED|HTTP proxy for the v2 discovery service.
            # TUNING
            max-wals|int 0|5|ACCEPTED|snapshot-count decides when the log is truncated.
            max-snapshots|int 0|5|ACCEPTED|Only the latest snapshot is kept.
            backend-bbolt-freelist-type|choice map/array|map|ACCEPTED|MetaStore does not use bbolt.
            backend-batch-interval|duration|100ms|ACCEPTED|MetaStore does not use bbolt.
            backend-batch-limit|int 0|10000|ACCEPTED|MetaStore does not use bbolt.
            bootstrap-defrag-threshold-megabytes|int 0|0|ACCEPTED|MetaStore does not use bbolt.
            memory-mlock|bool|false|ACCEPTED|The JVM's memory cannot be locked; turn off swap instead.
            socket-reuse-port|bool|false|ACCEPTED|The port is never shared.
            socket-reuse-address|bool|false|ACCEPTED|The JVM always sets this option.
            raft-read-timeout|duration|5s|ACCEPTED|The peer transport has its own timeouts.
            raft-write-timeout|duration|5s|ACCEPTED|The peer transport has its own timeouts.
            downgrade-check-time|duration|5s|ACCEPTED|Downgrades are not supported.
            feature-gates|list||EFFECTIVE|etcd's feature gates as Name=true or Name=false. InitialCorruptCheck (default false) and CompactHashCheck (default true) have an effect.
            v2-deprecation|choice not-yet/write-only/write-only-skip-check/write-only-drop-data/gone|write-only|ACCEPTED|There is no v2 store.
            # UNSAFE
            force-new-cluster|bool|false|EFFECTIVE|Starts a member that has data as the only member of its cluster and removes all others. Use it when a majority is permanently lost. It takes effect once; to use it again, start once without it first.
            force-new-cluster-bump|bool|false|EFFECTIVE|Lets force-new-cluster also raise the revision of each tenant by more than a billion and compact it, so that watchers start over. This drops the history of all keys.
            unsafe-no-fsync|bool|false|ACCEPTED|The log is always synced to disk.
            """;
}
