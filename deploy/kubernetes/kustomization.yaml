# kubectl apply -k deploy/kubernetes, after what docs/operations/kubernetes.md asks for: the operator, two secrets, the members' image.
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
# There are no backups until you name a bucket in backups/bucket.yaml, and enable these lines:
# components:
#   - backups
configMapGenerator:
  # Named after its content: another content replaces the members one by one.
  - name: throughline-config
    files:
      - hazelcast.yaml
      - throughline.yaml
images:
  # Put your own registry into newName. No public registry has our images, and a name under .invalid never resolves.
  - name: registry.invalid/throughline/member
    newName: registry.invalid/throughline/member
    newTag: 0.7.0-SNAPSHOT
