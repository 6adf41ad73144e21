---
apiVersion: "batch/v1"
kind: "Job"
metadata:
  annotations:
    metastore.io/template: "16101a97a260c062"
  labels:
    app.kubernetes.io/instance: "secure"
    app.kubernetes.io/managed-by: "metastore-operator"
    app.kubernetes.io/name: "metastore"
  name: "secure-verify"
  namespace: "team"
  ownerReferences:
  - apiVersion: "metastore.io/v1alpha1"
    kind: "MetaStoreCluster"
    blockOwnerDeletion: true
    controller: true
    name: "secure"
    uid: "11111111-2222-3333-4444-555555555555"
spec:
  activeDeadlineSeconds: 43200
  backoffLimit: 2
  template:
    metadata:
      labels:
        app.kubernetes.io/component: "verify"
        app.kubernetes.io/instance: "secure"
        app.kubernetes.io/managed-by: "metastore-operator"
        app.kubernetes.io/name: "metastore"
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - "backup"
        - "verify"
        - "s3://backups/team/secure-continuous"
        - "--work-dir=/tmp"
        - "--key-file=/etc/metastore/key/backup.key"
        env:
        - name: "_JAVA_OPTIONS"
          value: "-Xms32m -Xmn16m -XX:MinHeapFreeRatio=10 -Dhttps.proxyHost=proxy"
        - name: "AWS_ACCESS_KEY_ID_FILE"
          value: "/etc/metastore/s3/AWS_ACCESS_KEY_ID"
        - name: "AWS_SECRET_ACCESS_KEY_FILE"
          value: "/etc/metastore/s3/AWS_SECRET_ACCESS_KEY"
        - name: "AWS_SESSION_TOKEN_FILE"
          value: "/etc/metastore/s3/AWS_SESSION_TOKEN"
        image: "example.com/metastore:1.2.3"
        name: "verify"
        resources:
          limits:
            memory: "1Gi"
          requests:
            cpu: "100m"
            memory: "256Mi"
            ephemeral-storage: "4096Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsNonRoot: true
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/metastore/s3"
          name: "s3"
          readOnly: true
        - mountPath: "/etc/metastore/key"
          name: "key"
          readOnly: true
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
      - name: "s3"
        secret:
          secretName: "s3-credentials"
      - name: "key"
        secret:
          items:
          - key: "backup.key"
            path: "backup.key"
          secretName: "backup-key"
