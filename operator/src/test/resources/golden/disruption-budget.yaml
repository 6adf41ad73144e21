---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/instance: "small"
    app.kubernetes.io/managed-by: "metastore-operator"
    app.kubernetes.io/name: "metastore"
  name: "small"
  namespace: "team"
  ownerReferences:
  - apiVersion: "metastore.io/v1alpha1"
    kind: "MetaStoreCluster"
    blockOwnerDeletion: true
    controller: true
    name: "small"
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  maxUnavailable: 1
  selector:
    matchExpressions:
    - key: "metastore.io/evictable"
      operator: "DoesNotExist"
    matchLabels:
      app.kubernetes.io/component: "member"
      app.kubernetes.io/instance: "small"
      app.kubernetes.io/name: "metastore"
  unhealthyPodEvictionPolicy: "IfHealthyBudget"
