# A cluster with one tenant, whose clients mount the secret acme.tenant.root.
apiVersion: metastore.io/v1alpha1
kind: MetaStoreCluster
metadata:
  name: shared
spec:
  replicas: 3
  tls: {}
  auth: {}
---
apiVersion: metastore.io/v1alpha1
kind: MetaStoreTenant
metadata:
  name: acme
spec:
  cluster: {name: shared}
  quota: 512Mi
