---
apiVersion: "metastore.io/v1alpha1"
kind: "MetaStoreBackup"
metadata:
  annotations:
    metastore.io/due: "1970-01-01T00:00:00Z"
    metastore.io/scheduled-by: "11111111-2222-3333-4444-555555555555"
  labels:
    app.kubernetes.io/instance: "small"
    app.kubernetes.io/managed-by: "metastore-operator"
    app.kubernetes.io/name: "metastore"
  name: "small-20261121-0300"
  namespace: "team"
spec:
  clusterName: "small"
  s3:
    bucket: "backups"
    prefix: "team/small"
    credentialsSecret: "s3-credentials"
  file: "small-scheduled-0.db"
