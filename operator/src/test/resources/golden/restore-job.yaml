---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  labels:
    app.kubernetes.io/instance: "large"
    app.kubernetes.io/managed-by: "metastore-operator"
    app.kubernetes.io/name: "metastore"
  name: "large-restore"
  namespace: "team"
  ownerReferences:
  - apiVersion: "metastore.io/v1alpha1"
    kind: "MetaStoreCluster"
    blockOwnerDeletion: true
    controller: true
    name: "large"
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  backoffLimit: 2
  template:
    metadata:
      annotations:
        note: "kept"
      labels:
        app.kubernetes.io/component: "restore"
        app.kubernetes.io/instance: "large"
        app.kubernetes.io/managed-by: "metastore-operator"
        app.kubernetes.io/name: "metastore"
        team: "storage"
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - "snapshot"
        - "restore"
        - "/backup/monday.db"
        - "--data-dir=/var/lib/metastore/data"
        - "--storage=rocksdb"
        - "--name=large-0"
        - "--initial-cluster=large-0=http://large-0.large-peers.team.svc:2380"
        - "--initial-advertise-peer-urls=http://large-0.large-peers.team.svc:2380"
        - "--initial-cluster-token=team/large"
        env:
        - name: "_JAVA_OPTIONS"
          value: "-Xmx2g"
        - name: "TZ"
          value: "UTC"
        image: "example.com/metastore:2.0.0"
        name: "restore"
        resources:
          limits:
            memory: "4Gi"
          requests:
            cpu: "500m"
            memory: "2Gi"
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
        - mountPath: "/tmp"
          name: "tmp"
      enableServiceLinks: false
      nodeSelector:
        disk: "ssd"
      priorityClassName: "high"
      restartPolicy: "Never"
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      tolerations:
      - key: "storage"
        operator: "Exists"
      volumes:
      - emptyDir: {}
        name: "tmp"
      - name: "data"
        persistentVolumeClaim:
          claimName: "data-large-0"
          readOnly: false
      - name: "backup"
        persistentVolumeClaim:
          claimName: "backups"
          readOnly: true
