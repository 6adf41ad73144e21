package io.metastore.settings;

/** The rows of the settings table that say how a member serves: name, type, default, status. */
final class ServingRows {
    private ServingRows() {}

    static final String ROWS =
            """
            # MEMBER
            name|text|default|EFFECTIVE|Name of this member, as it appears in initial-cluster.
            data-dir|path|${name}.etcd|EFFECTIVE|Directory for all data of this member.
            wal-dir|path||EFFECTIVE|Separate directory for the Raft log and snapshots, for example on another disk. Must be given at every start.
            listen-client-urls|urls|http://localhost:2379|EFFECTIVE|URLs to accept clients on, gRPC and HTTP on the same port. The host must be an IP address or localhost.
            advertise-client-urls|urls|http://localhost:2379|EFFECTIVE|URLs at which clients reach this member, shown in the member list. Required when listen-client-urls is given.
            listen-peer-urls|urls|http://localhost:2380|EFFECTIVE|URLs to accept other members on. The host must be an IP address or localhost.
            heartbeat-interval|int 1 50000|100|EFFECTIVE|Milliseconds between heartbeats of the leader.
            election-timeout|int 1|1000|EFFECTIVE|Milliseconds without a leader before a member starts an election: at least 5 heartbeat intervals, at most 50000. Above 1000, it also lengthens the limits at which a slow or stuck member is not ready and gives up the lead.
            snapshot-count|int 1|10000|EFFECTIVE|Number of Raft log entries after which the member takes a snapshot and truncates the log. A store of more than 32 MiB waits for a longer log: with --storage rocksdb, for five times as many entries.
            snapshot-catchup-entries|int 0 2147483647|5000|ACCEPTED|The log always keeps all entries since the previous snapshot.
            config-file|path||EFFECTIVE|YAML file with etcd's keys. When it is given, the server ignores its other flags and variables.
            # CLUSTER
            initial-cluster|list|${name}=http://localhost:2380|EFFECTIVE|All members of a new cluster as name=peer-url, separated by commas. Must contain this member.
            initial-advertise-peer-urls|urls|http://localhost:2380|EFFECTIVE|URLs at which other members reach this member; those in initial-cluster, or ones that resolve alike.
            initial-cluster-token|text|etcd-cluster|EFFECTIVE|Token that makes the IDs of the cluster and its members unique.
            initial-cluster-state|choice new/existing|new|EFFECTIVE|new starts a new cluster. existing joins the running cluster in initial-cluster; add the member there first.
            pre-vote|bool|true|ACCEPTED|Pre-vote is always on.
            strict-reconfig-check|bool|true|EFFECTIVE|Rejects membership changes that would lose quorum.
            max-learners|int 1 2147483647|1|EFFECTIVE|Maximum number of learners in the cluster.
            initial-election-tick-advance|bool|true|ACCEPTED|The first election is never delayed.
            # SHORT_FORMS
            storage|choice memory/rocksdb|memory|EFFECTIVE|Storage engine: memory keeps the data in memory, rocksdb on disk. It can change between starts and differ between members.
            rocksdb-memory-bytes|int 0|0|EFFECTIVE|Memory for RocksDB's caches and write buffers, at least 64 MiB; 0 means a quarter of the machine's memory, and less below 896 MiB. From 512 MiB on, RocksDB uses about 1.5 more bytes per key.
            catch-up-log-bytes|int 0|8589934592|EFFECTIVE|Bytes by which a leader with --storage rocksdb lets its log grow for a member that is away, so that it needs no copy of the data; for at most 10 minutes, and while the disk has room. It keeps none with 0, or with a snapshot-count below 10000.
            read-mode|choice index/lease|index|EFFECTIVE|How the leader confirms its leadership before a linearizable read: index asks a majority, lease relies on the clocks of the members.
            override-file|path||EFFECTIVE|YAML file with reloadable settings, which override all other sources. The member reloads by itself when the file changes. A missing file counts as empty.
            leader-priority|int 0 1000000|1|RELOADABLE|The leader hands over to a voter with a higher number that has kept up for 30 s. Use 0 for a member that should not lead; it still can if it is needed.
            learner-serves-clients|bool|false|EFFECTIVE|As a learner, this member also serves watches, linearizable reads and writes, and counts as ready. That makes it a read replica.
            rocksdb|bool|false|EFFECTIVE|The same as --storage rocksdb.
            id|int 1 7||EFFECTIVE|Position of this member in --cluster, starting with 1. Its name becomes node<id>.
            cluster|urls||EFFECTIVE|Peer URLs of all members in order. Replaces name, initial-cluster and initial-advertise-peer-urls.
            port|text||EFFECTIVE|Client port on localhost, with TLS if cert-file or auto-tls is given. Replaces listen-client-urls.
            grpc-addr|text||EFFECTIVE|Client address as host:port, or :port for all interfaces. Replaces the same settings as port.
            message-memory-bytes|int 0|0|EFFECTIVE|Memory for the requests and responses in progress, for all clients together. A request that does not fit waits briefly and is then rejected. 0 means a quarter of the heap, or two fifths with --storage rocksdb.
            skip-recovery-checks|bool|false|EFFECTIVE|Starts a forced or freshly restored member although that looks like a mistake, for example because a majority still works. Set it for one start only.
            auto-repair|bool|false|EFFECTIVE|Replaces a member with wrong data, a damaged log or a lost vote by a fresh copy, if all others are healthy and agree. Keeps the damaged files. Give it to all members.
            disk-reserve-bytes|int 0||EFFECTIVE|With less free space on a disk, the member hands over the lead and drops its log. If all have less, writes that add data are rejected. Default: 512 MiB, or 5 % of the disk and room for the data if that is less. 0 turns the check off.
            enable-store-api|bool|false|EFFECTIVE|Serves the keys of /store at the root of the client port, too, if no other path matches.
            client-cert-allowed-cn|list||EFFECTIVE|Allowed common names in client certificates, separated by commas.
            audit-log|text||EFFECTIVE|Writes a line for each change and each refused request, with its user and address, to this file or to stdout. The file is rotated as in log-rotation-config-json.
            max-connections|int 0 2147483647|0|RELOADABLE|Maximum number of client connections to each URL that the member listens on. 0 means one for every 96 KiB of heap, and at least 10000.
            max-connections-per-address|int 0 2147483647|0|RELOADABLE|Maximum number of those connections from one IP address. 0 means half of the default of max-connections.
            proxy-protocol-from|list||EFFECTIVE|IP addresses or networks, such as 10.0.0.0/24, of balancers that may name the real client with the PROXY protocol. Limits and logs then use its address.
            max-open-calls|int 0 2147483647|0|RELOADABLE|Maximum number of gRPC calls in progress, including streams, for all clients together. 0 means 10000, plus one for every 64 KiB of heap.
            max-leases|int 0 2147483647|0|RELOADABLE|Maximum number of leases in the cluster. A member rejects further grants, but those that are under way may exceed it. 0 means no limit.
            max-tenants|int 0 100000|10000|RELOADABLE|Maximum number of tenants. This member adds no further ones.
            max-indexes|int 0 1000|16|RELOADABLE|Maximum number of indexes of each tenant. This member adds no further ones.
            index-memory-bytes|int 0|0|RELOADABLE|Memory for all indexes at this member. Searches scan instead of using an index that does not fit. 0 means a tenth of the heap.
            max-watchers|int 0|0|RELOADABLE|Maximum number of watchers for all clients together. 0 means 100000, plus one for every 4 KiB of heap.
            connection-start-timeout|duration|10s|RELOADABLE|Time that a new connection has until its first request, or until HTTP/2 has started.
            connection-overhead-bytes|int 1 2147483647|65536|EFFECTIVE|Bytes that a client may send each second on one HTTP/2 connection beside its requests, such as pings. A new connection may send four times as many at once.
            connection-stall-timeout|duration|3s|EFFECTIVE|Time after which a connection without progress is closed, if others need the memory that its requests and responses take.
            max-waiting-connections-per-address|int 1 2147483647|1024|EFFECTIVE|Maximum number of new connections from one IP address that wait for the member, and of TLS handshakes that wait to begin.
            max-non-member-connections|int 1 2147483647|1000|EFFECTIVE|Maximum number of connections to the peer URLs from processes that are not members, or have not shown yet that they are.
            max-waiting-writes|int 1 2147483647|32768|RELOADABLE|Maximum number of writes that wait for a place in the log, for all clients together.
            large-write-bytes|int 1 2147483647|16777216|EFFECTIVE|Bytes that one client may write each second in values of 256 KiB or more while others write. One such value a second is always allowed.
            max-waiting-reads|int 1 2147483647|65536|RELOADABLE|Maximum number of linearizable reads that wait until the member is up to date.
            max-waiting-passwords|int 1 2147483647|100|RELOADABLE|Maximum number of passwords from one client that wait to be checked.
            max-waiting-searches|int 1 2147483647|256|EFFECTIVE|Maximum number of requests for lists and searches, such as those of the console, that wait for a thread.
            max-lock-waiters|int 1 2147483647|10000|RELOADABLE|Maximum number of calls that wait for a lock or an election.
            max-concurrent-snapshots|int 1 1000|2|EFFECTIVE|Maximum number of snapshots that are sent to clients at the same time.
            max-watchers-per-stream|int 1 2147483647|100000|RELOADABLE|Maximum number of watchers on one stream.
            watch-buffer-bytes|int 1|4194304|EFFECTIVE|Bytes of events that the member keeps for a watch stream whose client reads slowly. The client receives the others later, from the history.
            max-event-streams|int 1 2147483647|20000|RELOADABLE|Maximum number of event streams over HTTP.
            shutdown-timeout|duration|25s|EFFECTIVE|Time that calls in progress have to finish after SIGTERM or SIGINT. A second signal ends the process at once.
            console|choice on/read-only/off|on|EFFECTIVE|Serves the web console at /console/. With read-only, it changes nothing.
            console-label|text||EFFECTIVE|Text at the top of the console that tells clusters apart, for example PROD eu-1.
            console-color|choice gray/red/orange/green/blue/purple|gray|EFFECTIVE|Color of console-label.
            # LIMITS
            max-request-bytes|int 1 10485760|1572864|EFFECTIVE|Maximum size of a request in bytes. A value above 10 MiB counts as 10 MiB, with a warning.
            max-txn-ops|int 1 2147483647|128|RELOADABLE|Maximum number of operations in a transaction.
            max-concurrent-streams|int 1 4294967295|4294967295|EFFECTIVE|Maximum number of concurrent streams on one client connection.
            grpc-keepalive-min-time|duration|5s|ACCEPTED|Clients may ping more often, but floods of pings are stopped; see limits.md.
            grpc-keepalive-interval|duration|2h|EFFECTIVE|Time without activity after which the server pings a client; 0 turns pings off.
            grpc-keepalive-timeout|duration|20s|EFFECTIVE|Time after which the server closes a connection whose ping was not answered; 0 means never.
            quota-backend-bytes|int|0|RELOADABLE|Maximum size of the data. When it is exceeded, the member raises the alarm NOSPACE. 0 means 2 GiB, a negative value means no limit. With --storage memory the limit is at most two fifths of the heap.
            # HISTORY
            watch-progress-notify-interval|duration|10m|EFFECTIVE|Time between progress notifications of an idle watcher.
            compaction-batch-limit|int 1 2147483647|1000|EFFECTIVE|Maximum number of revisions that one compaction step removes.
            compaction-sleep-interval|duration|10ms|EFFECTIVE|Pause between compaction steps. Beside writes, a compaction that nobody waits for slows down to twice their rate, or to 2000 versions per second, for up to 150 s.
            auto-compaction-mode|choice periodic/revision|periodic|RELOADABLE|Whether auto-compaction-retention is a time (periodic) or a number of revisions (revision).
            auto-compaction-retention|text|0|RELOADABLE|History that automatic compaction keeps: in periodic mode a duration such as 10m or a number of hours, in revision mode a number of revisions. 0 turns it off.
            corrupt-check-time|duration|0s|EFFECTIVE|Time between comparisons of the members' full data; 0 turns them off.
            compact-hash-check-time|duration|1m|EFFECTIVE|Time between comparisons of the members' hashes at compacted revisions.
            warning-apply-duration|duration|100ms|RELOADABLE|Logs a warning when applying an entry takes longer than this, at most once a minute.
            warning-unary-request-duration|duration|300ms|RELOADABLE|Logs a warning when a KV or lease request takes longer than this, at most once a minute.
            # HTTP
            enable-grpc-gateway|bool|true|EFFECTIVE|Serves the JSON gateway at /v3.
            cors|list|*|EFFECTIVE|Allowed origins for requests from browsers, separated by commas; * allows all.
            host-whitelist|list|*|EFFECTIVE|Allowed host names in HTTP requests, separated by commas; * allows all.
            listen-client-http-urls|urls||EFFECTIVE|URLs for HTTP only: JSON gateway, REST interface, console, health checks and metrics. The client URLs then serve only gRPC.
            listen-metrics-urls|urls||EFFECTIVE|Additional URLs that serve only /metrics and the health endpoints.
            metrics|choice basic/extensive|basic|EFFECTIVE|basic, or extensive to add a latency histogram for every gRPC method.
            enable-pprof|bool|false|EFFECTIVE|Serves thread dumps at /debug/threads and Flight Recorder recordings at /debug/jfr to the role root.
            # LOGGING
            log-level|choice debug/info/warn/error/dpanic/panic/fatal|info|RELOADABLE|Lowest level to log.
            log-format|choice console/json|console|EFFECTIVE|console writes lines for people, json writes JSON with etcd's keys.
            log-outputs|list|default|EFFECTIVE|Where to write the log: stderr (the same as default and systemd/journal), stdout or file paths, separated by commas.
            logger|choice zap|zap|ACCEPTED|Only zap is accepted. If it is given without log-format, log-format becomes json.
            enable-log-rotation|bool|false|EFFECTIVE|Rotates the log file when it reaches its maximum size. log-outputs must then name exactly one file.
            log-rotation-config-json|text|{"maxsize": 100}|EFFECTIVE|Log rotation as JSON: maxsize in megabytes, maxage in days, maxbackups, localtime and compress. All but maxsize are off by default.
            enable-distributed-tracing|bool|false|EFFECTIVE|Sends OpenTelemetry spans of requests to a collector.
            distributed-tracing-address|text|localhost:4317|EFFECTIVE|Host and port at which the collector serves OTLP over gRPC, without TLS.
            distributed-tracing-service-name|text|etcd|EFFECTIVE|The attribute service.name of spans.
            distributed-tracing-instance-id|text||EFFECTIVE|The attribute service.instance.id of spans; should differ between members.
            distributed-tracing-sampling-rate|int 0 1000000|0|EFFECTIVE|Requests per million that are traced, of those without a trace of their caller. For the others, the caller decides.
            """;
}
