---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  labels:
    app.kubernetes.io/instance: "secure"
    app.kubernetes.io/managed-by: "metastore-operator"
    app.kubernetes.io/name: "metastore"
  name: "secure-restore"
  namespace: "team"
  ownerReferences:
  - apiVersion: "metastore.io/v1alpha1"
    kind: "MetaStoreCluster"
    blockOwnerDeletion: true
    controller: true
    name: "secure"
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  backoffLimit: 2
  template:
    metadata:
      labels:
        app.kubernetes.io/component: "restore"
        app.kubernetes.io/instance: "secure"
        app.kubernetes.io/managed-by: "metastore-operator"
        app.kubernetes.io/name: "metastore"
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - "snapshot"
        - "restore"
        - "/backup/old-continuous"
        - "--data-dir=/var/lib/metastore/data"
        - "--storage=memory"
        - "--name=secure-0"
        - "--initial-cluster=secure-0=https://secure-0.secure-peers.team.svc:2380"
        - "--initial-advertise-peer-urls=https://secure-0.secure-peers.team.svc:2380"
        - "--initial-cluster-token=team/secure"
        - "--to-time=2027-01-05T09:41:07Z"
        - "--key-file=/etc/metastore/key/backup.key"
        env:
        - name: "_JAVA_OPTIONS"
          value: "-Xmx2g -Dhttps.proxyHost=proxy"
        image: "example.com/metastore:1.2.3"
        name: "restore"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsNonRoot: true
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/var/lib/metastore"
          name: "data"
        - mountPath: "/backup"
          name: "backup"
        - mountPath: "/etc/metastore/key"
          name: "key"
        - mountPath: "/tmp"
          name: "tmp"
      enableServiceLinks: false
      restartPolicy: "Never"
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      volumes:
      - emptyDir: {}
        name: "tmp"
      - name: "data"
        persistentVolumeClaim:
          claimName: "data-secure-0"
          readOnly: false
      - name: "backup"
        persistentVolumeClaim:
          claimName: "backups"
          readOnly: true
      - name: "key"
        secret:
          items:
          - key: "backup.key"
            path: "backup.key"
          secretName: "old-key"
