{{- /* Helm never upgrades the folder crds of a chart, so these are templates. */}}
{{- if .Values.crds }}
{{- range $path, $_ := .Files.Glob "definitions/*.yml" }}
{{- $definition := $.Files.Get $path | fromYaml }}
{{- $_ := set $definition.metadata "annotations" (dict "helm.sh/resource-policy" "keep") }}
---
{{ toYaml $definition }}
{{- end }}
{{- end }}
