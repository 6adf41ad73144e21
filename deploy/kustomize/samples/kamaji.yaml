# A cluster for the control planes of Kamaji. kamaji-datastore.yaml tells Kamaji about it.
apiVersion: metastore.io/v1alpha1
kind: MetaStoreCluster
metadata:
  name: kamaji
spec:
  replicas: 3
  tls: {}
  # Kamaji adds a user and a role for each control plane.
  auth: {unlisted: Keep}
  # Its API servers do not compact.
  options: {auto-compaction-retention: 5m}
