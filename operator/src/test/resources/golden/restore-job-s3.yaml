---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  labels:
    app.kubernetes.io/instance: "small"
    app.kubernetes.io/managed-by: "metastore-operator"
    app.kubernetes.io/name: "metastore"
  name: "small-restore"
  namespace: "team"
  ownerReferences:
  - apiVersion: "metastore.io/v1alpha1"
    kind: "MetaStoreCluster"
    blockOwnerDeletion: true
    controller: true
    name: "small"
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  backoffLimit: 2
  template:
    metadata:
      labels:
        app.kubernetes.io/component: "restore"
        app.kubernetes.io/instance: "small"
        app.kubernetes.io/managed-by: "metastore-operator"
        app.kubernetes.io/name: "metastore"
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - "snapshot"
        - "restore"
        - "s3://backups/team/large/monday.db"
        - "--data-dir=/var/lib/metastore/data"
        - "--storage=memory"
        - "--name=small-0"
        - "--initial-cluster=small-0=http://small-0.small-peers.team.svc:2380"
        - "--initial-advertise-peer-urls=http://small-0.small-peers.team.svc:2380"
        - "--initial-cluster-token=team/small"
        - "--s3-endpoint=https://s3.example.com:9000"
        - "--s3-region=eu-central-1"
        - "--no-s3-force-path-style"
        env:
        - name: "AWS_ACCESS_KEY_ID_FILE"
          value: "/etc/metastore/s3/AWS_ACCESS_KEY_ID"
        - name: "AWS_SECRET_ACCESS_KEY_FILE"
          value: "/etc/metastore/s3/AWS_SECRET_ACCESS_KEY"
        - name: "AWS_SESSION_TOKEN_FILE"
          value: "/etc/metastore/s3/AWS_SESSION_TOKEN"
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
        - mountPath: "/etc/metastore/s3"
          name: "s3"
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
      serviceAccountName: "members"
      volumes:
      - emptyDir: {}
        name: "tmp"
      - name: "data"
        persistentVolumeClaim:
          claimName: "data-small-0"
          readOnly: false
      - name: "s3"
        secret:
          secretName: "s3-credentials"
