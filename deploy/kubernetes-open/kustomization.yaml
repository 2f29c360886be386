# Takes logins, rights and TLS out of ../kubernetes, so whoever reaches a member can read and write everything:
#   kubectl apply -k deploy/kubernetes-open
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: throughline
resources:
  - ../kubernetes
patches:
  - path: members.patch.yaml
    target: {kind: StatefulSet}
  - path: shards.patch.yaml
    target: {kind: Cluster}
  # An open grid has no users, and its commands run in a member's pod.
  - patch: "{$patch: delete, apiVersion: apps/v1, kind: Deployment, metadata: {name: admin}}"
  - patch: "{$patch: delete, apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: from-admin}}"
configMapGenerator:
  - name: throughline-config
    behavior: merge
    files:
      - throughline.yaml
