{{- /* Changes .deployment according to the values of .root. */}}
{{- define "metastore-operator.fill" }}
{{- $values := .root.Values }}
{{- $tag := $values.image.tag | default .root.Chart.AppVersion }}
{{- $pod := .deployment.spec.template.spec }}
{{- $container := first $pod.containers }}
{{- $_ := set .deployment.spec "replicas" $values.replicas }}
{{- $_ := set $container "image" (printf "%smetastore-operator:%s" $values.image.prefix $tag) }}
{{- range $container.env }}
{{- if eq .name "METASTORE_OPERATOR_IMAGE_REPOSITORY" }}
{{- $_ := set . "value" (printf "%smetastore-service" $values.image.prefix) }}
{{- else if eq .name "METASTORE_OPERATOR_IMAGE_VERSION" }}
{{- $_ := set . "value" $tag }}
{{- end }}
{{- end }}
{{- if not $values.clusterWide }}
{{- $own := .root.Files.Get "manifests/one-namespace/own-namespace.yaml" | fromYaml }}
{{- $_ := set $container "env" (concat (first $own.spec.template.spec.containers).env $container.env) }}
{{- end }}
{{- with $values.resources }}{{ $_ := set $container "resources" . }}{{ end }}
{{- with $values.nodeSelector }}{{ $_ := set $pod "nodeSelector" . }}{{ end }}
{{- with $values.tolerations }}{{ $_ := set $pod "tolerations" (concat . $pod.tolerations) }}{{ end }}
{{- with $values.affinity }}{{ $_ := set $pod "affinity" . }}{{ end }}
{{- with $values.priorityClassName }}{{ $_ := set $pod "priorityClassName" . }}{{ end }}
{{- with $values.podAnnotations }}{{ $_ := set $.deployment.spec.template.metadata "annotations" . }}{{ end }}
{{- range $values.image.pullSecrets }}
{{- $_ := set $pod "imagePullSecrets" (append ($pod.imagePullSecrets | default list) (dict "name" .)) }}
{{- end }}
{{- end }}
