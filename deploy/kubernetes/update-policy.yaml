# Holds up an update while a member is not ready, so that the grid keeps its majority.
#
# With podManagementPolicy: Parallel, the StatefulSet's controller waits only for pods with a higher number (kubernetes/kubernetes#96218).
# It ignores disruption budgets, and maxUnavailable needs a feature gate. So this policy refuses its deletion, which it then retries.
#
# Keep the binding when you remove a grid. An API server that has lost it stops following StatefulSets until it restarts, so a new binding
# would decide on old figures (kubernetes/kubernetes#130887).
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: throughline-member-updates
spec:
  paramKind: {apiVersion: apps/v1, kind: StatefulSet}
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [DELETE]}
    objectSelector:
      matchLabels:
        app.kubernetes.io/name: throughline
        app.kubernetes.io/component: member
  matchConditions:
    # The controller's user depends on how the cluster was set up. But unlike kubectl and the garbage collector, it never sends this option.
    - name: has-no-propagation-policy
      expression: "!has(request.options.propagationPolicy)"
    # A kubelet completes a deletion with a second one.
    - name: is-not-terminating
      expression: "!has(oldObject.metadata.deletionTimestamp)"
    # Preemption and taints mark a pod before they delete it.
    - name: is-not-evicted
      expression: "!oldObject.status.?conditions.orValue([]).exists(c, c.type == 'DisruptionTarget' && c.status == 'True')"
  variables:
    - name: ready
      expression: oldObject.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')
    # A member that runs counts towards the majority even while it is not ready, as during a migration of partitions.
    - name: running
      expression: >-
        oldObject.status.phase == 'Running'
        && (variables.ready || oldObject.status.?containerStatuses.orValue([]).exists(c, has(c.state.running)))
    - name: scaledAway
      expression: int(oldObject.metadata.labels['apps.kubernetes.io/pod-index']) >= params.spec.replicas
    # The controller deletes before it updates its count, which may thus still include a pod that has just become unready. So only the
    # unready pod of an unfinished update is taken to be missing from the count. That lets the next update repair it.
    - name: broken
      expression: "!variables.ready && oldObject.metadata.labels['controller-revision-hash'] != params.status.?currentRevision.orValue('')"
    - name: othersAvailable
      expression: "params.status.?availableReplicas.orValue(0) - (variables.broken ? 0 : 1)"
  validations:
    - expression: "!variables.running || variables.scaledAway || variables.othersAvailable >= params.spec.replicas - 1"
      reason: Forbidden
      message: >-
        a member is not ready, so the grid could lose its majority. The update goes on when that member is ready.
        If it needs the update to become ready, replace it with kubectl delete pod.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: throughline-member-updates
spec:
  policyName: throughline-member-updates
  validationActions: [Deny]
  # This is looked up in the pod's namespace, so all grids of a cluster share the policy.
  paramRef: {name: member, parameterNotFoundAction: Allow}
