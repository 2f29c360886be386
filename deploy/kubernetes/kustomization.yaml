# A secure grid. Install the operator, push the members' image and create the secrets (docs/operations/kubernetes.md), and then run:
#   kubectl apply -k deploy/kubernetes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: throughline
resources:
  - namespace.yaml
  - network-policies.yaml
  - shard-1.yaml
  - shard-2.yaml
  - services.yaml
  - update-policy.yaml
  - members.yaml
  - admin.yaml
  # With cert-manager:
  # - cert-manager.yaml
  # With the Prometheus Operator:
  # - pod-monitor.yaml
# There are no backups until you name a bucket in backups/bucket.yaml, and enable these lines:
# components:
#   - backups
configMapGenerator:
  # The name stays the same, so a new security mode reaches the running members, and a change restarts none of them.
  - name: throughline-config
    options: {disableNameSuffixHash: true}
    files:
      - hazelcast.yaml
      - throughline.yaml
images:
  # Put your own registry into newName. No public registry has our images, and a name under .invalid never resolves.
  - name: registry.invalid/throughline/member
    newName: registry.invalid/throughline/member
    newTag: 0.7.0-SNAPSHOT
