# docs/running/etcd.md has the steps. The defaults fit kubeadm.

image:
  # As after: deploy/images.sh --push PREFIX
  prefix: metastore/
  # By default, the version of the chart.
  tag: ""
  pullSecrets: []

# The key that encrypts the backup: --set-file key=backup.key. Keep a copy outside the cluster.
key: ""
# In its place, a secret of your own with the entry backup.key.
keySecret: ""

# The secret with the variables of the agent: METASTORE_BACKUP, and those for S3 or a proxy.
settingsSecret: metastore-backup

# In place of S3, a volume that all nodes of the control plane share and that outlives them. The secret above is then optional.
# For example {nfs: {server: files.example.com, path: /exports/etcd}} or {persistentVolumeClaim: {claimName: etcd-backup}}.
volume: {}

etcd:
  # As the node reaches them, with commas between them. In a cluster with IPv6, kubeadm's etcd is at https://[::1]:2379.
  endpoints: https://127.0.0.1:2379
  # The directory of the node with the next three files. In their names, $(NODE) stands for the name of the node.
  directory: /etc/kubernetes/pki/etcd
  ca: ca.crt
  cert: healthcheck-client.crt
  key: healthcheck-client.key

# How far back a restore must be possible.
keep: 7d
# More flags of "metastore backup run", such as --base-every=1h.
flags: []

# When the whole backup is verified, as for a CronJob. The alert expects it at least once a day.
verifySchedule: "17 3 * * *"

# The port of the node for /metrics and /readyz. The etcd of kubeadm has 2379 to 2381, that of k3s and RKE2 also 2382, and Kubespray's for events 2383.
port: 2388

monitoring:
  # Whether to create a PodMonitor and a PrometheusRule. With auto, they are created if the cluster knows these kinds.
  enabled: auto
  # The labels by which your Prometheus selects them, such as {release: kube-prometheus-stack}.
  labels: {}

# The agent runs on each node that has this label, with any value.
nodeLabel: node-role.kubernetes.io/control-plane
tolerations:
  - {key: node-role.kubernetes.io/control-plane, operator: Exists}
  - {key: node-role.kubernetes.io/master, operator: Exists}
  - {key: node-role.kubernetes.io/etcd, operator: Exists}
  - {key: CriticalAddonsOnly, operator: Exists}
priorityClassName: system-cluster-critical
podAnnotations: {}
# For a role in the cloud. The pods need no rights in Kubernetes.
serviceAccountName: ""

# The limit leaves room for an undo beside the agent.
resources:
  requests: {cpu: 50m, memory: 256Mi}
  limits: {memory: 2Gi}

# Only their owner can read etcd's keys. That is root with kubeadm, and another user with some installers.
securityContext:
  runAsUser: 0
  runAsGroup: 0
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL], add: [DAC_OVERRIDE]}
  seccompProfile: {type: RuntimeDefault}
