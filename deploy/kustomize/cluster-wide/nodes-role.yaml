# The node of a member tells its zone, and whether its machine is down.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: metastore-operator-nodes
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
  # Where volumes are not provisioned, only a node with a free one can take a new member.
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: metastore-operator-nodes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: metastore-operator-nodes
subjects:
  - kind: ServiceAccount
    name: metastore-operator
    namespace: metastore-operator
