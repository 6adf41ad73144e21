---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/instance: "secure"
    app.kubernetes.io/managed-by: "metastore-operator"
    app.kubernetes.io/name: "metastore"
    app.kubernetes.io/component: "metrics"
  name: "secure-backup-agent"
  namespace: "team"
  ownerReferences:
  - apiVersion: "metastore.io/v1alpha1"
    kind: "MetaStoreCluster"
    blockOwnerDeletion: true
    controller: true
    name: "secure"
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  clusterIP: "None"
  ports:
  - name: "metrics"
    port: 2381
    protocol: "TCP"
    targetPort: "metrics"
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: "backup-agent"
    app.kubernetes.io/instance: "secure"
    app.kubernetes.io/managed-by: "metastore-operator"
    app.kubernetes.io/name: "metastore"
