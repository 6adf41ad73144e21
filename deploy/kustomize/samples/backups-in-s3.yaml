# A backup every night in a bucket, of which the newest seven are kept. The credentials:
#   kubectl create secret generic s3-credentials --from-literal=AWS_ACCESS_KEY_ID=... \
#     --from-literal=AWS_SECRET_ACCESS_KEY=...
# The key that encrypts all backups, of which you keep a copy outside Kubernetes:
#   openssl rand -base64 32 > backup.key && kubectl create secret generic backup-key --from-file=backup.key
apiVersion: metastore.io/v1alpha1
kind: MetaStoreCluster
metadata:
  name: saved-to-s3
spec:
  replicas: 3
  storage:
    engine: rocksdb
    size: 10Gi
  backup:
    schedule: "0 3 * * *"
    keep: 7
    keySecret: backup-key
    # Also keeps every change, so that any second of the last seven days can be restored.
    continuous: {keep: 7d}
    s3:
      bucket: backups
      # Each cluster needs its own.
      prefix: production/saved-to-s3
      # Without an endpoint: AWS.
      endpoint: https://s3.example.com
      region: eu-central-1
      credentialsSecret: s3-credentials
