# One member that only this machine can reach. docs/running/configuration.md lists all settings.
name: example
data-dir: example.etcd
storage: rocksdb

listen-client-urls: http://127.0.0.1:2379
advertise-client-urls: http://127.0.0.1:2379
listen-peer-urls: http://127.0.0.1:2380
initial-advertise-peer-urls: http://127.0.0.1:2380
initial-cluster: example=http://127.0.0.1:2380

# Keep the history of one hour, and at most 1 GiB of data.
auto-compaction-mode: periodic
auto-compaction-retention: 1h
quota-backend-bytes: 1073741824

# A line of JSON for each message, with etcd's field names.
log-format: json
log-level: info
