# The spec of the MetaStoreCluster, which gets the name of the release. For its fields, run: kubectl explain msc.spec
spec:
  replicas: 3
  # A new cluster gets TLS and users. An upgrade adds neither, so a running cluster keeps its clients.
  secureWhenCreated: true
