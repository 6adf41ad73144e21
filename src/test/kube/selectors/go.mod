module io.metastore/selectors

go 1.27.0

require k8s.io/apimachinery v0.37.4

require (
	github.com/go-logr/logr v1.4.3 // indirect
	k8s.io/klog/v2 v2.140.0 // indirect
	k8s.io/utils v0.0.0-20260626114624-be93311217bd // indirect
)
