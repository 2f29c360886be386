# Archives each shard's WAL and takes its backups, with CloudNativePG's Barman Cloud plugin (docs/operations/kubernetes.md).
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - bucket.yaml
  - schedules.yaml
# This list must stay last, because ../restore appends a patch for each restored shard. Keep those patches.
patches:
  - path: archiving.patch.yaml
    target: {kind: Cluster}
