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
---
# Refuses to scale the members in a way that takes their majority away. The running members count by the key "members" with which they
# were started, and a changed configuration stops one more of them for its update.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: throughline-member-scaling
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints:
    resourceRules:
      - {apiGroups: [apps], apiVersions: [v1], resources: [statefulsets, statefulsets/scale], resourceNames: [member], operations: [UPDATE]}
  matchConditions:
    - name: is-a-configuration-of-members
      expression: params.metadata.name.startsWith('throughline-config') && 'throughline.yaml' in params.?data.orValue({})
    # kubectl scale shows no template, so each configuration of the namespace counts for it.
    - name: is-that-of-the-running-members
      expression: >-
        oldObject.kind == 'Scale'
        || oldObject.spec.template.spec.?volumes.orValue([]).exists(v, has(v.configMap) && v.configMap.name == params.metadata.name)
  variables:
    - name: setting
      expression: params.data['throughline.yaml'].find('(?m)^members:[ "]*[0-9]+').find('[0-9]+')
    - name: members
      expression: "variables.setting == '' ? 3 : int(variables.setting)"
    - name: before
      expression: oldObject.spec.?replicas.orValue(0)
    - name: after
      expression: object.spec.?replicas.orValue(0)
    - name: beginsUpdate
      expression: object.kind != 'Scale' && object.spec.template != oldObject.spec.template
    - name: isUpdating
      expression: oldObject.kind != 'Scale' && oldObject.status.?currentRevision.orValue('') != oldObject.status.?updateRevision.orValue('')
    # A restore stops all members, and starts them from none. Going back from an update whose new pods never started removes no ready member.
    - name: isExempt
      expression: >-
        variables.before == 0 || variables.after == 0
        || (variables.isUpdating && variables.beginsUpdate && variables.after >= oldObject.status.?readyReplicas.orValue(0))
    # kubectl scale does not show whether an update is under way.
    - name: stoppedForUpdate
      expression: "variables.beginsUpdate || object.kind == 'Scale' ? 1 : 0"
  validations:
    - expression: "variables.isExempt || variables.after >= variables.before || !variables.isUpdating"
      reason: Forbidden
      message: some members still run with an earlier configuration. Lower replicas when kubectl rollout status has ended.
    - expression: >-
        variables.isExempt || variables.after >= variables.members || (variables.after >= variables.before && !variables.beginsUpdate)
        || variables.after - variables.stoppedForUpdate > variables.members / 2
      reason: Forbidden
      messageExpression: >-
        'the configuration ' + params.metadata.name + ' has members: ' + string(variables.members) + ', and fewer than '
        + string(variables.members / 2 + 1) + ' would keep running. With enough replicas, lower members in throughline.yaml first,'
        + ' and wait for the update. Then lower replicas with kubectl apply.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: throughline-member-scaling
spec:
  policyName: throughline-member-scaling
  validationActions: [Deny]
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
