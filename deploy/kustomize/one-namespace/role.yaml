# Everything that the operator may do, in its own namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: metastore-operator
rules:
  # The clusters: read them and say in the status what is. Those of a pool are made and deleted.
  - apiGroups: [metastore.io]
    resources: [metastoreclusters]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [metastore.io]
    resources: [metastoreclusters/status, metastorebackups/status, metastoretenants/status, metastorepools/status]
    verbs: [patch]
  # A finalizer keeps a tenant until its access has ended, and a pool until its clusters have no tenants.
  - apiGroups: [metastore.io]
    resources: [metastoretenants, metastorepools]
    verbs: [get, list, watch, patch]
  # A retained tenant stays with its namespace, which only the UID tells from a later one of that name.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  # Backups that the schedule asks for are made, and forgotten when there are enough.
  - apiGroups: [metastore.io]
    resources: [metastorebackups]
    verbs: [list, watch, create, delete]
  # Owner references that block deletion need this where the API server checks them.
  - apiGroups: [metastore.io]
    resources: [metastoreclusters/finalizers, metastorebackups/finalizers, metastoretenants/finalizers]
    verbs: [update]
  - apiGroups: [apps]
    resources: [statefulsets]
    # The size of new claims changes only with a new set, which takes over the pods.
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [""]
    resources: [services]
    verbs: [list, watch, create, patch, delete]
  # The agent of a continuous backup and the follower of a standby, which are removed with their services.
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [list, watch, create, patch, delete]
  # Deleting a pod is how it is restarted with another template. An annotation has its priority as a leader.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch, delete]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, patch, delete]
  # A promotion that is withdrawn from the spec must not go on. Each verification of a backup replaces the last.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list, watch, create, patch]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [list, watch, create, patch, delete]
  # Only events say why the pod of a job was rejected.
  - apiGroups: [""]
    resources: [events]
    verbs: [list, create]
  # Certificates of clusters with TLS. It cannot list secrets, but read each one whose name it knows.
  - apiGroups: [""]
    resources: [secrets]
    # It deletes none, but OpenShift requires that right to change the owners of a secret.
    verbs: [get, create, patch, delete]
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    verbs: [list, create, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: metastore-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: metastore-operator
subjects:
  - kind: ServiceAccount
    name: metastore-operator
