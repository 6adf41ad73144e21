---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  labels:
    app.kubernetes.io/component: "backup"
    app.kubernetes.io/instance: "large"
    app.kubernetes.io/managed-by: "metastore-operator"
    app.kubernetes.io/name: "metastore"
  name: "monday-save"
  namespace: "team"
  ownerReferences:
  - apiVersion: "metastore.io/v1alpha1"
    kind: "MetaStoreBackup"
    blockOwnerDeletion: true
    controller: true
    name: "monday"
    uid: "99999999-2222-3333-4444-555555555555"
spec:
  activeDeadlineSeconds: 21600
  backoffLimit: 2
  template:
    metadata:
      annotations:
        note: "kept"
      labels:
        app.kubernetes.io/component: "backup"
        app.kubernetes.io/instance: "large"
        app.kubernetes.io/managed-by: "metastore-operator"
        app.kubernetes.io/name: "metastore"
        team: "storage"
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - "snapshot"
        - "save"
        - "/backup/monday-99999999.db"
        - "--force"
        - "--endpoints=http://large-client.team.svc:2379"
        env:
        - name: "_JAVA_OPTIONS"
          value: ""
        - name: "TZ"
          value: "UTC"
        image: "example.com/metastore:2.0.0"
        name: "backup"
        resources:
          limits:
            memory: "256Mi"
          requests:
            cpu: "100m"
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsNonRoot: true
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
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
      - name: "backup"
        persistentVolumeClaim:
          claimName: "backups"
          readOnly: false
