# Two clusters, and a tenant that moves when its cluster is changed to main-b.
apiVersion: metastore.io/v1alpha1
kind: MetaStorePool
metadata:
  name: main
spec:
  clusters:
    - name: main-a
    - name: main-b
  template:
    replicas: 3
---
apiVersion: metastore.io/v1alpha1
kind: MetaStoreTenant
metadata:
  name: shop
spec:
  cluster: {name: main-a}
  quota: 512Mi
