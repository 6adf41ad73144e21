# Settings of the service "metastore". After a change: systemctl reload metastore
# The journal then names the settings that need "systemctl restart metastore".
# All of etcd's settings work here too. "metastore server --help" lists the most important ones.

# The name of this member. It must be unique in the cluster.
name: default

# The service can only write to /var/lib/metastore.
data-dir: /var/lib/metastore/data

# memory: keys are in memory, and may take a fifth of the machine's.
# rocksdb: keys are on disk.
storage: memory

# Where this member accepts clients, and where they reach it. To accept clients from other machines, use
# the IP address of this machine. Everybody who reaches it can read and write all keys, unless you set up
# certificates or users.
listen-client-urls: http://127.0.0.1:2379
advertise-client-urls: http://127.0.0.1:2379

# Where this member accepts other members, and where they reach it.
listen-peer-urls: http://127.0.0.1:2380
initial-advertise-peer-urls: http://127.0.0.1:2380

# Metrics and health checks for Prometheus, without a certificate.
#listen-metrics-urls: http://127.0.0.1:2381

# All members of a new cluster, with the name and the peer URL of each. It matters for the first start and for a restore.
# Three members: m1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380,m3=http://10.0.0.3:2380
initial-cluster: default=http://127.0.0.1:2380
# Change this to "existing" once the cluster runs, so that members that lose their disks found no empty cluster.
initial-cluster-state: new

# Certificates, for URLs that start with https. The user "metastore" must be able to read the files.
#client-transport-security:
#  cert-file: /etc/metastore/member.crt
#  key-file: /etc/metastore/member.key
#  trusted-ca-file: /etc/metastore/ca.crt
#  client-cert-auth: true
#peer-transport-security:
#  cert-file: /etc/metastore/member.crt
#  key-file: /etc/metastore/member.key
#  trusted-ca-file: /etc/metastore/ca.crt

# History that is kept, in hours or with a unit. Older versions of keys cannot be read or restored.
# 0 keeps all of it, until the data reaches its quota and writes stop.
auto-compaction-retention: 24h
