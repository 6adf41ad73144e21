apiVersion: metastore.io/v1alpha1
kind: MetaStoreCluster
metadata:
  name: {{ .Release.Name | quote }}
  namespace: {{ .Release.Namespace | quote }}
spec:
  {{- toYaml .Values.spec | nindent 2 }}
