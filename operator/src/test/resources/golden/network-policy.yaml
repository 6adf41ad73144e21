---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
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
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: "member"
          app.kubernetes.io/instance: "small"
          app.kubernetes.io/name: "metastore"
    ports:
    - port: 2380
      protocol: "TCP"
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "team"
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "operators"
      podSelector:
        matchLabels:
          app.kubernetes.io/name: "metastore-operator"
    ports:
    - port: 2379
      protocol: "TCP"
  - ports:
    - port: 2381
      protocol: "TCP"
  podSelector:
    matchLabels:
      app.kubernetes.io/component: "member"
      app.kubernetes.io/instance: "small"
      app.kubernetes.io/name: "metastore"
  policyTypes:
  - "Ingress"
