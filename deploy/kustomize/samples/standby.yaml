# A standby of the cluster "secure". At another site, `from` is an address that reaches the primary, and the secret is a copy.
apiVersion: metastore.io/v1alpha1
kind: MetaStoreCluster
metadata:
  name: standby
spec:
  replicas: 3
  tls: {}
  standby:
    from: https://secure-client.default.svc:2379
    secretName: secure.root
    # promote: Switch
