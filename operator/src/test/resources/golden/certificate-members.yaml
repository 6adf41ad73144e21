---
apiVersion: "cert-manager.io/v1"
kind: "Certificate"
metadata:
  labels:
    app.kubernetes.io/instance: "secure"
    app.kubernetes.io/managed-by: "metastore-operator"
    app.kubernetes.io/name: "metastore"
  name: "secure-tls"
  namespace: "team"
  ownerReferences:
  - apiVersion: "metastore.io/v1alpha1"
    kind: "MetaStoreCluster"
    blockOwnerDeletion: true
    controller: true
    name: "secure"
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  secretName: "secure-tls"
  commonName: "secure"
  dnsNames:
  - "*.secure-peers.team.svc"
  - "*.secure-peers.team.svc.cluster.local"
  - "secure-client"
  - "secure-client.team"
  - "secure-client.team.svc"
  - "secure-client.team.svc.cluster.local"
  - "localhost"
  usages:
  - "digital signature"
  - "server auth"
  - "client auth"
  privateKey:
    algorithm: "ECDSA"
    encoding: "PKCS8"
  issuerRef:
    group: "cert-manager.io"
    kind: "ClusterIssuer"
    name: "company"
