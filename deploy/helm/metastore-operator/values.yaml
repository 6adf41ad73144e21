image:
  # The images of the operator and of members are below it, as after: deploy/images.sh --push PREFIX
  prefix: metastore/
  # By default, the version of the chart.
  tag: ""
  pullSecrets: []

# false: the operator looks after its own namespace alone, and has no rights outside of it.
clusterWide: true

# Needs the Prometheus Operator and clusterWide.
monitoring: false

# Installs and upgrades the definitions of the resources. An uninstall keeps them, and so all clusters.
crds: true

replicas: 2

# These replace what the operator's pods have by default.
resources: {}
nodeSelector: {}
affinity: {}
priorityClassName: ""
podAnnotations: {}

# These come before the default ones, with which a replica leaves a dead node at once.
tolerations: []
