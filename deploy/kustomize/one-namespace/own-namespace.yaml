apiVersion: apps/v1
kind: Deployment
metadata:
  name: metastore-operator
spec:
  template:
    spec:
      containers:
        - name: operator
          env:
            - name: QUARKUS_OPERATOR_SDK_CONTROLLERS_METASTORECLUSTER_NAMESPACES
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: QUARKUS_OPERATOR_SDK_CONTROLLERS_METASTOREBACKUP_NAMESPACES
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: QUARKUS_OPERATOR_SDK_CONTROLLERS_METASTORETENANT_NAMESPACES
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: QUARKUS_OPERATOR_SDK_CONTROLLERS_METASTOREPOOL_NAMESPACES
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
