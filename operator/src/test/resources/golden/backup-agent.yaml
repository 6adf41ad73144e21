---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/instance: "secure"
    app.kubernetes.io/managed-by: "metastore-operator"
    app.kubernetes.io/name: "metastore"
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
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: "backup-agent"
      app.kubernetes.io/instance: "secure"
      app.kubernetes.io/managed-by: "metastore-operator"
      app.kubernetes.io/name: "metastore"
  strategy:
    type: "Recreate"
  template:
    metadata:
      annotations:
        metastore.io/location: "s3://backups/team/secure-continuous"
      labels:
        app.kubernetes.io/component: "backup-agent"
        app.kubernetes.io/instance: "secure"
        app.kubernetes.io/managed-by: "metastore-operator"
        app.kubernetes.io/name: "metastore"
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - "backup"
        - "run"
        - "s3://backups/team/secure-continuous"
        - "--endpoints=https://secure-client.team.svc:2379"
        - "--listen-metrics-url=http://0.0.0.0:2381"
        - "--work-dir=/tmp"
        - "--interval=2s"
        - "--base-every=1h"
        - "--keep=30d"
        - "--cacert=/etc/metastore/tls/ca.crt"
        - "--cert=/etc/metastore/tls/tls.crt"
        - "--key=/etc/metastore/tls/tls.key"
        - "--key-file=/etc/metastore/key/backup.key"
        - "--spool-bytes=8589934592"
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
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/livez"
            port: "metrics"
            scheme: "HTTP"
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        name: "backup-agent"
        ports:
        - containerPort: 2381
          name: "metrics"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: "/readyz"
            port: "metrics"
            scheme: "HTTP"
          periodSeconds: 2
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            memory: "512Mi"
          requests:
            cpu: "100m"
            memory: "256Mi"
            ephemeral-storage: "10240Mi"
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
        - mountPath: "/etc/metastore/key"
          name: "key"
        - mountPath: "/etc/metastore/tls"
          name: "tls"
        - mountPath: "/tmp"
          name: "tmp"
      enableServiceLinks: false
      restartPolicy: "Always"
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
      - name: "tls"
        secret:
          secretName: "secure.root"
