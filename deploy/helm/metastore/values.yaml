# The spec of the MetaStoreCluster, which gets the name of the release. For its fields, run: kubectl explain msc.spec
spec:
  replicas: 3
