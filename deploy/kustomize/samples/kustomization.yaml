apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - three-members.yaml
  - one-member.yaml
  - backups-in-s3.yaml
  - secure.yaml
  - standby.yaml
  - kamaji.yaml
  - tenants.yaml
  - pool.yaml
